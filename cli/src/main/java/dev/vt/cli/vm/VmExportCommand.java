package dev.vt.cli.vm;

import static java.util.Objects.requireNonNull;

import dev.vt.cli.core.Session;
import dev.vt.cli.download.DownloadTarget;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.rollout.StatusWait;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code vt vms export}. A VM that is not stopped is exported from a temporary snapshot. */
@Command(name = "export", description = "Download a VM's disk as a qcow2 file")
@SuppressWarnings("NullAway.Init")
final class VmExportCommand extends VmCommand {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Set<String> ACTIVE = Set.of("running", "paused");

    private record Named(String id, String name) {}

    private record Status(String status) {}

    private record Export(
            long percent,
            @Nullable Long sizeBytes,
            @Nullable String sha256) {}

    @Option(names = "--snapshot", paramLabel = "ID", description = "Export this snapshot instead of the current disk")
    private @Nullable String snapshot;

    @Option(names = "--data-disk", paramLabel = "DISK", description = "Export this data disk instead of the root disk")
    private @Nullable String dataDisk;

    @Option(names = "--compress", description = "Compress the file, which takes longer")
    private boolean compress;

    @Mixin
    private DownloadTarget target;

    @Override
    protected int run(Session session) {
        Doc vm = vm(session);
        String name = vm.as(Named.class).name();
        Map<String, Object> body = new LinkedHashMap<>(Map.of("compress", compress));
        String fileName = name + ".qcow2";
        if (dataDisk != null) {
            Named disk = session.api().list("/v1/disks", "listing disks").stream()
                    .map(item -> item.as(Named.class))
                    .filter(item -> item.id().equals(dataDisk) || item.name().equals(dataDisk))
                    .findFirst()
                    .orElseThrow(() -> usage("there is no disk " + dataDisk));
            body.put("disk_id", disk.id());
            fileName = disk.name() + ".qcow2";
        }
        target.check(session, fileName);
        if (snapshot != null || !ACTIVE.contains(vm.as(Status.class).status())) {
            body.computeIfAbsent("snapshot_id", _ -> snapshot);
            export(session, vm, body, fileName);
            return 0;
        }
        session.note("taking a temporary snapshot of VM " + name);
        Doc started = session.api()
                .mutate(
                        "POST",
                        path(vm) + "/snapshots",
                        Map.of("note", "temporary, for an export"),
                        session.idempotencyKey("snapshot"),
                        "taking a snapshot of VM " + name);
        String temporary = started.str("receipt.ids.snapshot");
        await(session, started.str("receipt.ids.operation"), name);
        try {
            body.put("snapshot_id", temporary);
            export(session, vm, body, fileName);
            return 0;
        } finally {
            DiskTransfer.cleanUp(
                    session,
                    path(vm) + "/snapshots/" + temporary,
                    "the temporary snapshot remains; delete it: "
                            + session.hint("vt vms snapshots delete " + name + " " + temporary));
        }
    }

    /** The server fails an operation that exceeds its deadline. */
    private static void await(Session session, String operationId, String name) {
        String activity = "taking a snapshot of VM " + name;
        while (session.pause(POLL_INTERVAL)) {
            Doc operation = session.api().get("/v1/operations/" + operationId, activity);
            String status = operation.as(Status.class).status();
            if (status.equals("succeeded")) {
                return;
            }
            if (!status.equals("running")) {
                String cause = String.join("; ", StatusWait.reasons(operation, status));
                throw new CliException(CliError.of(
                                "failure",
                                1,
                                "conversion_failed",
                                "the snapshot failed: " + cause,
                                "export the VM while it is stopped: vt vms stop " + name)
                        .during(activity));
            }
        }
        session.note("the temporary snapshot remains; see " + session.hint("vt vms snapshots list " + name));
        throw new CliException(CliError.interrupted().during(activity));
    }

    private void export(Session session, Doc vm, Map<String, Object> body, String fileName) {
        String activity = "exporting VM " + vm.as(Named.class).name();
        Doc created = session.api()
                .mutate(
                        "POST",
                        path(vm) + "/exports",
                        body,
                        session.shell().keys().get(),
                        activity);
        try (DiskTransfer transfer = new DiskTransfer(session, "/v1/disk-exports", created, activity)) {
            Export export = transfer.checked(created).as(Export.class);
            for (; export.sha256() == null; export = transfer.poll().as(Export.class)) {
                transfer.show("converting", export.percent());
            }
            DownloadTarget.Expected expected = new DownloadTarget.Expected(
                    requireNonNull(export.sizeBytes()),
                    requireNonNull(export.sha256()),
                    percent -> transfer.show("downloading", percent));
            target.save(session, transfer.path() + "/file", fileName, activity, expected);
            transfer.succeeded();
        }
    }
}
