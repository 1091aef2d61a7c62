package dev.vt.agent.bundle;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.agent.boot.BootResources;
import dev.vt.agent.bundle.BundleCheck.State;
import dev.vt.api.node.NodePlan;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The kernel bundles on this node, and the recent boot results of the cluster's default bundle. Servers use those
 * results to roll back a default that does not boot. Thread-safe.
 */
public final class NodeBundles implements BootResources.Kernels {
    private static final Logger log = LoggerFactory.getLogger(NodeBundles.class);
    private static final Pattern NAME = Pattern.compile(NodePlan.KERNEL_BUNDLE_NAME);
    private static final Duration WINDOW = Duration.ofMinutes(10);
    private static final int MAX_BOOTS = 10_000;
    private static final int MAX_LISTED = 16;

    private record Boot(Instant at, boolean failed) {}

    private final Path own;
    private final BundleCheck check;
    private final InstantSource clock;
    /** Recent boots of the cluster's default bundle, oldest first. Guarded by {@code this}. */
    private final Deque<Boot> boots = new ArrayDeque<>();

    private volatile Optional<String> wanted = Optional.empty();

    /**
     * @param own the absolute path of the agent's own bundle, which is trusted like the agent binary; other bundles are
     *     sibling directories
     * @param keys the directory of public keys that may sign other bundles
     */
    public NodeBundles(Path own, Path keys, InstantSource clock) {
        this.own = own;
        this.check = new BundleCheck(keys);
        this.clock = clock;
    }

    /** @param name the cluster's default bundle; if absent, each node boots its own */
    public synchronized void desire(Optional<String> name) {
        if (!name.equals(wanted)) {
            log.info("default kernel bundle changed bundle={}", name.orElse("own"));
            wanted = name;
            boots.clear();
        }
    }

    /**
     * Falls back to the node's own bundle if the named one cannot be booted, so a node without the newest kernel keeps
     * working.
     */
    @Override
    public Path bundle(Optional<String> name) {
        return name.or(() -> wanted)
                .filter(each -> state(each) == State.READY)
                .map(own::resolveSibling)
                .orElse(own);
    }

    private State state(String name) {
        if (name.equals(name(own))) {
            return State.READY;
        }
        return NAME.matcher(name).matches() ? check.of(own.resolveSibling(name)) : State.MISSING;
    }

    private static String name(Path bundle) {
        return String.valueOf(bundle.getFileName());
    }

    @Override
    public synchronized void booted(Path bundle, boolean failed) {
        if (wanted.equals(Optional.of(name(bundle)))) {
            boots.addLast(new Boot(clock.instant(), failed));
            if (boots.size() > MAX_BOOTS) {
                boots.removeFirst();
            }
        }
    }

    /** Returns a message explaining why this node does not boot the cluster's default bundle, if that is the case. */
    public Optional<String> problem() {
        return wanted.filter(name -> state(name) != State.READY)
                .map(name -> name + ": " + state(name).word() + "; guests boot " + name(own));
    }

    /** Returns the bundle status for the heartbeat. */
    public ObjectNode observed() {
        ObjectNode out = recentBoots().put("in_use", name(bundle(Optional.empty())));
        ObjectNode states = out.putObject("bundles");
        Stream.concat(Stream.concat(Stream.of(name(own)), wanted.stream()), installed().stream())
                .distinct()
                .forEach(name -> states.put(name, state(name).word()));
        return out;
    }

    private synchronized ObjectNode recentBoots() {
        Instant since = clock.instant().minus(WINDOW);
        boots.removeIf(boot -> boot.at().isBefore(since));
        return Json.object()
                .put("wanted", wanted.orElse(""))
                .put("boots", boots.size())
                .put("failed_boots", boots.stream().filter(Boot::failed).count());
    }

    private List<String> installed() {
        try (Stream<Path> all = Files.list(own.resolveSibling("."))) {
            return all.map(NodeBundles::name)
                    .filter(NAME.asMatchPredicate())
                    .sorted(Comparator.reverseOrder())
                    .limit(MAX_LISTED)
                    .toList();
        } catch (IOException e) {
            log.warn("could not list kernel bundles", e);
            return List.of();
        }
    }
}
