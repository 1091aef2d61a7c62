package dev.vt.control.apps.release;

import dev.vt.images.ImageException;
import dev.vt.images.ImageFailure;
import dev.vt.images.ImageLimits;
import dev.vt.images.ImageReference;
import dev.vt.images.Platform;
import dev.vt.images.RegistryCredentials;
import dev.vt.images.client.ImageResolver;
import dev.vt.images.client.RegistryClient;
import dev.vt.images.client.RegistryRoute;
import dev.vt.images.client.ResolvedImage;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;

/** Resolves image references with the registry client. Thread-safe. */
public final class RegistryImageLookup implements ImageSource {
    private final RegistryClient registries;
    private final ImageResolver resolver;
    private final List<Platform> platforms;

    /** @param platforms the nodes' platforms, the preferred one first; not empty */
    public RegistryImageLookup(RegistryClient registries, List<Platform> platforms) {
        this.registries = registries;
        this.resolver = new ImageResolver(registries, ImageLimits.DEFAULT);
        this.platforms = List.copyOf(platforms);
    }

    @Override
    public ReleaseImage resolve(String reference, RegistryCredentials credentials, RegistryRoute route) {
        RegistryClient.Repository repository =
                registries.repository(ImageReference.parse(reference), credentials, route);
        ImageException first = null;
        for (Platform platform : platforms) {
            try {
                return image(resolver.resolve(repository, platform));
            } catch (ImageException e) {
                if (e.failure() != ImageFailure.UNSUPPORTED) {
                    throw new ProblemException(ImageProblems.of(e));
                }
                first = first == null ? e : first;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ProblemException(Problem.of(ErrorCode.UNAVAILABLE, "the server is stopping"));
            }
        }
        if (first == null) {
            throw new IllegalStateException("no platform to resolve for");
        }
        throw new ProblemException(ImageProblems.of(first));
    }

    private static ReleaseImage image(ResolvedImage resolved) {
        return new ReleaseImage(
                resolved.imageDigest().toString(),
                resolved.platforms().stream()
                        .map(each -> new ReleaseImage.PlatformDigest(
                                each.platform().os(),
                                each.platform().arch(),
                                each.digest().toString()))
                        .toList(),
                Json.toTree(resolved.config()));
    }
}
