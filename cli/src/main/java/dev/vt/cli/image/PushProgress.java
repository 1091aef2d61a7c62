package dev.vt.cli.image;

import dev.vt.cli.core.Session;
import dev.vt.cli.output.Progress;
import dev.vt.images.Descriptor;
import dev.vt.images.client.ImagePusher;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Shows a line per blob on stderr. Called by the HTTP client's threads. */
final class PushProgress implements ImagePusher.Listener {
    /** Smaller blobs are reported only when they are stored. */
    private static final long LARGE = 4 << 20;

    private static final double MIB = 1 << 20;

    private final Progress progress;
    private final int stepPercent;
    private final Map<String, String> lines = new LinkedHashMap<>();

    PushProgress(Session session) {
        this.progress = new Progress(session, session.globals().isJson() ? "none" : "auto");
        this.stepPercent = session.shell().terminals().err() ? 1 : 25;
    }

    @Override
    public void exists(Descriptor blob) {
        show(blob, "already exists");
    }

    @Override
    public void sending(Descriptor blob, long bytes) {
        if (blob.size() >= LARGE) {
            show(blob, "pushing " + bytes * 100 / blob.size() / stepPercent * stepPercent + "%");
        }
    }

    @Override
    public void stored(Descriptor blob) {
        show(blob, "pushed");
    }

    private synchronized void show(Descriptor blob, String state) {
        String id = blob.digest().hex().substring(0, 12);
        lines.put(id, String.format(Locale.ROOT, "%s %8.1f MiB  %s", id, blob.size() / MIB, state));
        progress.show(lines, Map.of());
    }
}
