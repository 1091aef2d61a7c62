package dev.vt.control.storage.pool;

import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.PoolPaths;
import dev.vt.kernel.Problem;
import org.jspecify.annotations.Nullable;

/** Decides the changes of a node's pool settings. Pure. */
final class PoolDecider {
    /** The most that an inventory may list. */
    private static final int MAX_POOLS = 16;

    private PoolDecider() {}

    static Decision<PoolSettings> create(
            NodePools node, PoolSettings settings, PoolSettings.Directory wanted, boolean isDefault) {
        if (!node.supportsDisks()) {
            return Decision.refuse(node.outdatedAgent());
        }
        if (node.named(wanted.name()).isPresent()) {
            return Decision.refuse(Problem.of(
                            ErrorCode.NAME_TAKEN,
                            "node " + node.nodeName() + " already has a pool named " + wanted.name())
                    .withHint("vt nodes pools list"));
        }
        if (wanted.name().equals("default")) {
            return Decision.refuse(
                    Problem.of(ErrorCode.INVALID_ARGUMENT, "only a flag of the agent can define the pool named default")
                            .withHint("choose another name, and add --default"));
        }
        if (node.pools().size() >= MAX_POOLS) {
            return Decision.refuse(ErrorCode.INVALID_STATE, "a node can have at most " + MAX_POOLS + " pools");
        }
        return PoolPaths.overlapping(
                        wanted.path(),
                        settings.created().stream()
                                .map(PoolSettings.Directory::path)
                                .toList())
                .map(other -> Decision.<PoolSettings>refuse(Problem.of(
                                ErrorCode.IN_USE,
                                "the directory overlaps " + other + ", which is another pool of the node")
                        .withHint("choose another directory")))
                .orElseGet(() -> Decision.accept(settings.with(wanted).with(wanted.name(), isDefault, false)));
    }

    /** A null setting is unchanged, except that disabling the default pool leaves the node without a default. */
    static Decision<PoolSettings> update(
            StoragePool pool, PoolSettings settings, @Nullable Boolean isDefault, @Nullable Boolean disabled) {
        boolean off = disabled == null ? pool.disabled() : disabled;
        if (off && Boolean.TRUE.equals(isDefault)) {
            return Decision.refuse(Problem.of(ErrorCode.INVALID_STATE, "a disabled pool cannot be the default")
                    .withHint("vt nodes pools update " + pool.name() + " --node " + pool.nodeName()
                            + " --enable --default"));
        }
        PoolSettings changed =
                settings.with(pool.name(), !off && (isDefault == null ? pool.isDefault() : isDefault), off);
        return changed.equals(settings) ? Decision.unchanged() : Decision.accept(changed);
    }

    static Decision<PoolSettings> delete(StoragePool pool, PoolSettings settings) {
        if (pool.path() == null) {
            return Decision.refuse(Problem.of(
                            ErrorCode.INVALID_STATE,
                            "the agent's configuration defines pool " + pool.name()
                                    + ", so it can only be removed there")
                    .withHint("to keep new data out of it: vt nodes pools update " + pool.name() + " --node "
                            + pool.nodeName() + " --disable"));
        }
        StoragePool.Users users = pool.users();
        if (users.volumes() + users.disks() > 0) {
            return Decision.refuse(Problem.of(
                            ErrorCode.IN_USE,
                            "pool " + pool.name() + " is not empty (disks: " + users.disks() + ", volumes: "
                                    + users.volumes() + "); deleted ones count until the node has freed them")
                    .withHint("find them with vt vms disks list, and with vt nodes impact " + pool.nodeName()));
        }
        return Decision.accept(settings.without(pool.name()));
    }
}
