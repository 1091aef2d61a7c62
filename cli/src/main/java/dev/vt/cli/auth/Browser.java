package dev.vt.cli.auth;

import dev.vt.cli.core.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

/** Opens pages in the user's browser. A failure is only a warning, because callers also print the URL. */
public final class Browser {
    private final Session session;
    private final BrowserProgram program;

    private Browser(Session session, BrowserProgram program) {
        this.session = session;
        this.program = program;
    }

    /** Returns the program named by {@code BROWSER}, or the default browser if there is a desktop session. */
    public static Optional<Browser> find(Session session) {
        return BrowserProgram.find(session.shell().env(), System.getProperty("os.name"))
                .map(program -> new Browser(session, program));
    }

    /** Opens only web pages, because the URL comes from a server and the system's opener also starts programs. */
    public void open(String url) {
        if (url.startsWith("https://") || url.startsWith("http://")) {
            start(program.opening(url));
        } else {
            warn();
        }
    }

    private void start(List<String> command) {
        try {
            new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            warn();
        }
    }

    /**
     * Opens a URL that contains a one-time secret. Every local user can read a process's arguments, so the browser is
     * given a private file that redirects to the URL. The browser reads it after this process has exited, so the file
     * remains until the next call replaces it.
     */
    public void openSecret(String url) {
        String escaped = url.replace("&", "&amp;").replace("\"", "&quot;").replace("<", "&lt;");
        String page = """
                <!doctype html>
                <meta charset="utf-8">
                <meta http-equiv="refresh" content="0; url=%1$s">
                <title>vt</title>
                <a href="%1$s">Continue</a>
                """.formatted(escaped);
        try {
            Path directory = Files.createDirectories(session.shell().directory("state"));
            // A temporary file is created with mode 0600.
            Path written = Files.writeString(Files.createTempFile(directory, "dashboard", ".tmp"), page);
            Path file = Files.move(written, directory.resolve("dashboard.html"), StandardCopyOption.ATOMIC_MOVE);
            start(program.opening(file));
        } catch (IOException e) {
            warn();
        }
    }

    private void warn() {
        session.err().println("warning: could not open a browser");
    }
}
