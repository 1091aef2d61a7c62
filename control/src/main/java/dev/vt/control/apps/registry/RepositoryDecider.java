package dev.vt.control.apps.registry;

import dev.vt.images.OciDigest;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import java.util.List;

/** Decides the events or the refusal for a repository command. Pure. */
final class RepositoryDecider {
    private RepositoryDecider() {}

    static Decision<RepositoryEvent> decide(RepositoryState state, RepositoryCommand command) {
        return switch (state) {
            case RepositoryState.Absent() ->
                switch (command) {
                    case RepositoryCommand.Push(var path, var manifest, var tag) ->
                        Decision.accept(List.of(
                                new RepositoryEvent.Created(path), RepositoryEvent.ManifestPushed.of(manifest, tag)));
                    case RepositoryCommand.DeleteTag deleted -> unknown();
                    case RepositoryCommand.DeleteManifest deleted -> unknown();
                };
            case RepositoryState.Present present ->
                switch (command) {
                    case RepositoryCommand.Push push -> push(present, push);
                    case RepositoryCommand.DeleteTag(var tag) ->
                        present.tags().containsKey(tag)
                                ? Decision.accept(new RepositoryEvent.TagDeleted(tag))
                                : unknown();
                    case RepositoryCommand.DeleteManifest(var digest) ->
                        present.manifests().containsKey(digest)
                                ? Decision.accept(new RepositoryEvent.ManifestDeleted(digest.toString()))
                                : unknown();
                };
        };
    }

    private static Decision<RepositoryEvent> push(RepositoryState.Present present, RepositoryCommand.Push push) {
        OciDigest digest = push.manifest().digest();
        boolean known = push.manifest().equals(present.manifests().get(digest));
        boolean tagged = push.tag() == null || digest.equals(present.tags().get(push.tag()));
        return known && tagged
                ? Decision.unchanged()
                : Decision.accept(RepositoryEvent.ManifestPushed.of(push.manifest(), push.tag()));
    }

    private static Decision<RepositoryEvent> unknown() {
        return Decision.refuse(ErrorCode.NOT_FOUND, "manifest unknown");
    }
}
