package dev.vt.cli.volume;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.rollout.EnvWait;
import dev.vt.cli.rollout.WaitOptions;
import dev.vt.cli.rollout.Waiter;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt volumes resize}. */
@Command(name = "resize", description = "Grow a volume and its file system, also while it is in use")
@SuppressWarnings("NullAway.Init")
final class VolumeResizeCommand extends VtCommand {
    private static final String PENDING = "volume_growth_pending";
    private static final String RESTART_REQUIRED = "volume_restart_required";

    @Parameters(paramLabel = "VOLUME", description = "Volume name or ID")
    private String name;

    @Option(
            names = "--size",
            paramLabel = "SIZE",
            required = true,
            description = "New size, larger than the current one; for example 40Gi")
    private String size;

    @Mixin
    private WaitOptions wait;

    private record Volume(String id, String status, String reasonCode, String detail) {
        boolean cannotGrow() {
            return reasonCode.equals(RESTART_REQUIRED) || status.equals("error");
        }
    }

    @Override
    protected int run(Session session) {
        long wanted = VolumeCommands.bytes(size);
        String path = VolumeCommands.path(session, VolumeCommands.find(session, name));
        Doc response =
                session.change("POST", path + "/resize", Map.of("size_bytes", wanted), "resizing volume " + name);
        Volume volume = response.at("resource").as(Volume.class);
        String change = "volume " + name + " to " + size;
        Receipt resized =
                VolumeCommands.receipt(session, "resized " + change, response, VolumeCommands.describe(volume.id()));
        Receipt started = resized.withSentence("started growing " + change);
        if (!wait.isRequested()) {
            (volume.reasonCode().equals(PENDING) ? started : resized).print(session);
            return 0;
        }
        Waiter.Result result = Waiter.poll(session, wait, () -> observe(session, path));
        Receipt receipt = switch (result.outcome()) {
            case SUCCEEDED -> resized;
            case FAILED, ROLLED_BACK, SUPERSEDED ->
                resized.withSentence("resized " + change + ", but its file system has not grown");
            case TIMEOUT, INTERRUPTED -> started;
        };
        return EnvWait.print(session, receipt, result);
    }

    private Waiter.Observation observe(Session session, String path) {
        Volume volume = session.api().get(path, "reading volume " + name).as(Volume.class);
        Map<String, Object> data = Map.of("id", volume.id(), "status", volume.status());
        List<String> reasons = List.of(volume.detail().isEmpty() ? volume.reasonCode() : volume.detail());
        if (volume.reasonCode().equals(PENDING)) {
            return new Waiter.Observation(null, reasons, Map.of(name, "volume " + name + ": " + volume.detail()), data);
        }
        return volume.cannotGrow()
                ? new Waiter.Observation(Outcome.FAILED, reasons, Map.of(), data)
                : new Waiter.Observation(Outcome.SUCCEEDED, List.of(), Map.of(), data);
    }
}
