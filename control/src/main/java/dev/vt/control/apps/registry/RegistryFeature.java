package dev.vt.control.apps.registry;

import dev.vt.control.cluster.blob.BlobServer;
import dev.vt.control.cluster.blob.BlobTransport;
import dev.vt.control.cluster.blob.BlobUpkeep;
import dev.vt.control.cluster.blob.ReplicatedBlobs;
import dev.vt.control.cluster.blob.StoredImages;
import dev.vt.control.cluster.blob.TemporaryBlobs;
import dev.vt.control.cluster.store.DataDir;
import dev.vt.control.cluster.time.RetentionTime;
import dev.vt.control.framework.http.Authenticator;
import dev.vt.control.framework.http.Dispatcher;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Leadership;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.org.Orgs;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import dev.vt.images.registry.BlobPeers;
import dev.vt.images.registry.RegistryLimits;
import dev.vt.images.registry.RegistryService;
import dev.vt.images.registry.RegistryStore;
import dev.vt.kernel.IdSource;
import io.helidon.webserver.http.HttpService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves the built-in registry on the HTTP port, and maintains its content. */
public final class RegistryFeature implements Feature {
    /**
     * The dependencies of the built-in registry.
     *
     * @param directory where content is stored
     * @param dispatcher available once the HTTP port is open
     * @param others null in direct mode, where content is not replicated
     */
    public record Wiring(
            Path directory,
            StateReader state,
            SystemMutations mutations,
            Leadership leadership,
            IntSupplier featureLevel,
            Authenticator authenticator,
            Orgs orgs,
            PullTokens pullTokens,
            Supplier<Dispatcher> dispatcher,
            @Nullable Others others,
            IdSource ids,
            Clock clock) {}

    /** The other servers, which replicate the content. */
    public record Others(ReplicatedBlobs.Group group, BlobTransport transport, BlobUpkeep.Confirmation newest) {}

    /** In the data directory, in Raft mode: the number of blobs that this server lacks. It appears after the first attempt to copy all. */
    public static final String MISSING_BLOBS_FILE = "registry.missing";

    private final Path missingBlobs;
    private final RegistryService service;
    private final BlobUpkeep upkeep;
    private final ReferencedBlobs references;
    private final RegistryStore store;
    private final ClusterImages clusterImages;
    private final @Nullable ReplicatedBlobs blobs;

    /** @throws UncheckedIOException if the directory cannot be created */
    public RegistryFeature(Wiring wiring) {
        try {
            this.store = new RegistryStore(wiring.directory(), RegistryLimits.DEFAULT, wiring.clock());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot open the registry in " + wiring.directory(), e);
        }
        this.missingBlobs = wiring.directory().resolveSibling(MISSING_BLOBS_FILE);
        Others others = wiring.others();
        this.blobs = others == null
                ? null
                : new ReplicatedBlobs(store, others.group(), others.transport(), ReplicatedBlobs.Timeouts.DEFAULT);
        Repositories repositories =
                new Repositories(wiring.state(), wiring.mutations(), wiring.leadership(), wiring.featureLevel());
        this.service = new RegistryService(
                store,
                repositories,
                blobs == null ? BlobPeers.NONE : blobs,
                new LeaderWrites(wiring.dispatcher(), wiring.ids()),
                new PlatformRegistryAuth(
                        wiring.authenticator(),
                        wiring.orgs(),
                        wiring.pullTokens(),
                        repositories,
                        new RepositoryLocations(wiring.state()),
                        () -> wiring.dispatcher().get().mayBeStale()));
        this.clusterImages =
                new ClusterImages(store, blobs == null ? BlobPeers.NONE : blobs, repositories, wiring.leadership());
        this.references = new ReferencedBlobs(wiring.state());
        this.upkeep = new BlobUpkeep(
                references,
                store,
                blobs,
                others == null ? limit -> true : others.newest(),
                () -> RetentionTime.now(wiring.state(), wiring.clock()));
    }

    public ClusterImages clusterImages() {
        return clusterImages;
    }

    public StoredImages storedImages() {
        return new StoredImages(references, store, blobs == null ? BlobPeers.NONE : blobs);
    }

    /** Lets other features use the registry's store and its replication. */
    public TemporaryBlobs temporaryBlobs() {
        return new TemporaryBlobs(store, blobs == null ? BlobPeers.NONE : blobs);
    }

    @Override
    public String name() {
        return "registry";
    }

    @Override
    public Map<String, HttpService> httpServices() {
        return Map.of("/v2", service);
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        RepositoryEvent.CODEC.register(schemas);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new RepositoryProjection());
    }

    /** Returns the blobs that other servers may request. Requires {@link Wiring#others}. */
    public BlobServer shelf() {
        if (blobs == null) {
            throw new IllegalStateException("blobs are not replicated in direct mode");
        }
        return new BlobServer(store, blobs);
    }

    /**
     * Starts reconciling the stored content with the event log. The event store must be open. The caller closes the
     * result.
     */
    public AutoCloseable start() {
        upkeep.start(missing -> DataDir.publish(missingBlobs, missing + "\n"));
        return () -> {
            if (blobs != null) {
                blobs.close();
            }
            upkeep.close();
        };
    }
}
