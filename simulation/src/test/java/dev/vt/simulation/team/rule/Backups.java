package dev.vt.simulation.team.rule;

import dev.vt.simulation.team.api.Actor;
import dev.vt.simulation.team.api.Api;
import dev.vt.simulation.team.api.Item;
import dev.vt.simulation.team.api.Kind;
import dev.vt.simulation.team.api.Reply;
import dev.vt.simulation.team.api.Team;
import dev.vt.simulation.team.api.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Every backup that is shown as restorable is accepted for a restore. A backup is tried when it first appears, and again
 * when its source or project is deleted or the org is renamed. The copies are deleted as soon as possible.
 */
public final class Backups {
    private static final String DELETED = "&include_deleted=true";
    private static final String COPY = "copy-";

    private final Team team;
    private final Set<List<Object>> tried = new HashSet<>();
    private final List<Supplier<Reply>> deletions = new ArrayList<>();

    public Backups(Team team) {
        this.team = team;
    }

    public void check() {
        Api api = team.api;
        List<String> projects = api.list(Kind.PROJECT).stream().map(Item::id).toList();
        String org = api.get("orgs.get").text("name");
        for (Item database : api.list(Kind.DATABASE.list, DELETED)) {
            boolean orphaned = !projects.contains(database.text("project_id"));
            if (database.has("backup/restorable_until")
                    && !database.text("name").startsWith(COPY)
                    && !projects.isEmpty()
                    && tried.add(List.of(database.id(), database.has("deleted_at"), orphaned, org))) {
                Map<String, ?> body =
                        orphaned ? Map.of("name", name(), "project_id", projects.getFirst()) : Map.of("name", name());
                restore(database, "databases.restore", body, "databases.delete", "resource/id");
            }
        }
        for (Item volume : api.list(Kind.VOLUME.list, DELETED)) {
            for (Item backup : api.list(Kind.BACKUP, volume.id())) {
                if (backup.is("status", "succeeded")
                        && tried.add(List.of(
                                backup.id(), volume.has("deleted_at"), projects.contains(volume.text("project_id"))))) {
                    restore(
                            backup,
                            "restores.create",
                            Map.of("backup_id", backup.id(), "new_volume_name", name()),
                            "volumes.delete",
                            "resource/new_volume_id");
                }
            }
        }
        List<String> vms = api.list(Kind.VM).stream().map(Item::id).toList();
        for (Item backup : api.list(Kind.VM_BACKUP)) {
            if (backup.is("status", "succeeded")
                    && tried.add(List.of(backup.id(), vms.contains(backup.text("vm_id")), org))) {
                restore(
                        backup,
                        "vm_backups.restore",
                        Map.of("name", name(), "start", false),
                        "vms.delete",
                        "receipt/ids/vm");
            }
        }
        if (!deleteCopies().isEmpty()) {
            new Convergence(team).await("a restored copy can be deleted", this::deleteCopies);
        }
    }

    private String name() {
        return COPY + tried.size();
    }

    private void restore(Item backup, String operation, Map<String, ?> body, String deletion, String copyField) {
        Reply reply = team.api.call(Actor.OWNER, operation, body, backup.id());
        if (!reply.accepted()) {
            throw new Violation("a restorable backup is accepted for a restore", reply + " for " + backup);
        }
        deletions.add(() ->
                team.api.call(Actor.OWNER, deletion, Map.of(), reply.body().text(copyField)));
    }

    private List<String> deleteCopies() {
        List<String> refusals = new ArrayList<>();
        for (Supplier<Reply> deletion : List.copyOf(deletions)) {
            Reply reply = deletion.get();
            if (reply.accepted()) {
                deletions.remove(deletion);
            } else {
                refusals.add(reply.toString());
            }
        }
        return refusals;
    }
}
