package dev.vt.simulation.team.rule;

import dev.vt.simulation.team.api.Actor;
import dev.vt.simulation.team.api.Api;
import dev.vt.simulation.team.api.Item;
import dev.vt.simulation.team.api.Kind;
import dev.vt.simulation.team.api.Team;
import dev.vt.simulation.team.lab.Machine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Everything can be deleted, and leaves nothing once its retention has ended. */
public record Teardown(Team team) {
    /** Longer than deleted volumes and their backups are retained. */
    public static final Duration RETENTION = Duration.ofDays(8);

    public void deleteEverything() {
        team.api.list(Kind.NODE).forEach(node -> team.asOwner("nodes.activate", Map.of(), node.id()));
        new Convergence(team).await("everything can be deleted", this::delete);
    }

    /** Returns the replies, so there are none when nothing is left. */
    private List<String> delete() {
        List<String> replies = new ArrayList<>();
        BiConsumer<String, Item> unprotect = (operation, item) -> {
            if (item.flag("protected")) {
                replies.add(call(operation, Map.of("protected", false), item.id()));
            }
        };
        team.api.list(Kind.ENV).stream()
                .filter(env -> !env.is("name", "db", "preview"))
                .forEach(env -> unprotect.accept("envs.update", env));
        team.api.list(Kind.VM).forEach(vm -> unprotect.accept("vms.update", vm));
        BiConsumer<Kind, String> each = (kind, operation) ->
                team.api.list(kind).forEach(item -> replies.add(call(operation, Map.of(), item.id())));
        each.accept(Kind.APP, "apps.delete_cascade");
        each.accept(Kind.DATABASE, "databases.delete");
        each.accept(Kind.PROJECT, "projects.delete_cascade");
        each.accept(Kind.VOLUME, "volumes.delete");
        each.accept(Kind.VM, "vms.stop");
        each.accept(Kind.VM, "vms.delete");
        each.accept(Kind.TEMPLATE, "templates.delete");
        each.accept(Kind.DISK, "disks.delete");
        each.accept(Kind.PLACEMENT_POLICY, "placement_policies.delete");
        return replies;
    }

    private String call(String operation, Map<String, ?> body, String id) {
        return id + ": " + team.api.call(Actor.OWNER, operation, body, id);
    }

    public void requireNothingLeft() {
        team.installation.advance(RETENTION);
        new Convergence(team).await("a deletion leaves nothing", this::leftovers);
        team.asOwner("orgs.delete", Map.of());
    }

    private List<String> leftovers() {
        Api api = team.api;
        List<Object> left = new ArrayList<>();
        Stream.of(Kind.APP, Kind.ENV, Kind.ROUTE, Kind.VM_BACKUP, Kind.GRANT)
                .forEach(kind -> left.addAll(api.list(kind)));
        Stream.of("orphans.list", "ipam.leaks", "preview_policies.list", "running_operations.list")
                .forEach(list -> left.addAll(api.get(list).items("items")));
        // The registry belongs to the org, and retains the newest image of each repository.
        api.get("usage.get").items("items").stream()
                .filter(usage -> usage.number("used") > 0 && !usage.is("dimension", "max_image_bytes"))
                .forEach(left::add);
        api.list(Kind.DATABASE.list, "&include_deleted=true").stream()
                .filter(database -> database.has("backup/restorable_until"))
                .forEach(left::add);
        for (Machine machine : team.installation.machines()) {
            left.addAll(machine.vms());
            try {
                left.addAll(machine.workloadFiles());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return left.stream().map(Object::toString).toList();
    }
}
