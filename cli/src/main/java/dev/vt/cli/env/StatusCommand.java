package dev.vt.cli.env;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import dev.vt.cli.rollout.ProcessStatus;
import dev.vt.cli.rollout.RouteUrls;
import dev.vt.cli.rollout.SleepText;
import dev.vt.cli.task.TaskText;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vt status}: the desired and actual state of an environment, with the reason for each difference. */
@Command(name = "status", description = "Show an environment's desired and actual state, and why they differ")
final class StatusCommand extends VtCommand {
    @Option(names = "--watch", description = "Refresh every two seconds until Ctrl-C")
    private boolean watch;

    @Override
    protected int run(Session session) {
        while (true) {
            print(session);
            if (!watch || session.globals().isJson()) {
                return 0;
            }
            if (session.out().checkError() || !session.pause(Duration.ofSeconds(2))) {
                return 0;
            }
            session.out().println();
        }
    }

    private static void print(Session session) {
        String path = session.target().envPath();
        List<Doc> processes = session.api().list(path + "/processes", "reading processes");
        List<Doc> instances = session.api().list(path + "/instances", "reading instances").stream()
                .filter(item -> !stopped(item) || item.str("desired.state").equals("running"))
                .sorted(Comparator.comparing((Doc item) -> item.str("process_type"))
                        .thenComparing(item -> item.str("id")))
                .toList();
        List<Doc> endpoints = session.api().list(path + "/endpoints", "reading endpoints");
        if (session.globals().isIds()) {
            instances.stream()
                    .filter(item -> !stopped(item))
                    .forEach(instance -> session.out().println(instance.str("id")));
            return;
        }
        List<Doc> deploys = session.api()
                .get(path + "/deploys?limit=1&order=desc", "reading deploys")
                .list("items");
        List<Doc> schedules = TaskText.schedules(session, processes);
        if (session.globals().isJson()) {
            session.print(
                    "vt.status/v1",
                    "item",
                    Map.of(
                            "env", session.target().env(),
                            "processes", processes,
                            "instances", instances,
                            "endpoints", endpoints,
                            "schedules", schedules,
                            "deploys", deploys));
            return;
        }
        session.out().println(session.target().label());
        deploys.forEach(deploy -> session.out()
                .println("deploy " + deploy.str("id") + " " + deploy.str("status")
                        + (deploy.str("message").isEmpty() ? "" : " (" + Text.safe(deploy.str("message")) + ")")));
        RouteUrls.of(endpoints).forEach(url -> session.out().println("url " + Text.safe(url.text())));
        printProcesses(session, processes);
        printInstances(session, instances);
        TaskText.printSchedules(session, schedules);
        printEndpoints(session, endpoints);
    }

    private static boolean stopped(Doc instance) {
        return instance.str("status").equals("stopped");
    }

    private static void printProcesses(Session session, List<Doc> processes) {
        Table table = new Table("PROCESS", "WANTED", "READY", "OLD", "RELEASE", "REASON");
        processes.forEach(item -> table.row(
                item.str("process_type"),
                item.str("wanted"),
                item.str("ready"),
                item.str("old"),
                item.str("release_id"),
                ProcessStatus.reason(item)));
        session.out().println();
        table.print(session);
        processes.stream()
                .filter(item -> item.flag("blocked") || ProcessStatus.failed(item))
                .forEach(item -> note(session, session.labels().of(ProcessStatus.explanation(item))));
    }

    private static void printInstances(Session session, List<Doc> instances) {
        if (instances.isEmpty()) {
            return;
        }
        Table table = new Table("INSTANCE", "PROCESS", "STATUS", "REASON", "NODE", "ADDRESS");
        instances.forEach(item -> table.row(
                item.str("id"),
                item.str("process_type"),
                SleepText.status(item),
                ProcessStatus.instanceReason(item),
                item.str("node_id"),
                item.str("overlay_ipv6")));
        session.out().println();
        table.print(session);
        instances.stream()
                .filter(item -> !ProcessStatus.instanceDetail(item).isEmpty())
                .forEach(item -> note(
                        session,
                        item.str("id") + " " + item.str("reason_code") + ": " + ProcessStatus.instanceDetail(item)));
        instances.stream()
                .filter(item -> item.get("sleep").isObject())
                .forEach(item -> note(session, item.str("id") + " " + SleepText.describe(item)));
    }

    private static void printEndpoints(Session session, List<Doc> endpoints) {
        if (endpoints.isEmpty()) {
            return;
        }
        Table table = new Table("ENDPOINT", "STATE", "REASON");
        endpoints.forEach(item -> table.row(RouteUrls.label(item), item.str("state"), item.str("reason_code")));
        session.out().println();
        table.print(session);
    }

    /** Prints a note below a table, because a narrow terminal would truncate it in a cell. */
    private static void note(Session session, String text) {
        session.out().println("  " + Text.safe(text));
    }
}
