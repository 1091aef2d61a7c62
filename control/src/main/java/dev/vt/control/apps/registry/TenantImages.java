package dev.vt.control.apps.registry;

import dev.vt.control.apps.release.ImageLookup;
import dev.vt.control.apps.release.ImageSource;
import dev.vt.control.apps.release.ReleaseImage;
import dev.vt.control.apps.release.Releases;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.images.ImageReference;
import dev.vt.images.RegistryCredentials;
import dev.vt.images.RegistryHost;
import dev.vt.images.client.RegistryRoute;
import dev.vt.images.client.RegistryTrust;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Function;

/**
 * Resolves an image reference with the permissions of an org: its logins for external registries, and its own repositories of the
 * built-in registry. The server reads the built-in registry with its own token, so this class is the only check that a release passes.
 */
public final class TenantImages implements ImageLookup {
    private final RepositoryLocations locations;
    private final Releases releases;
    private final ImageSource source;
    private final Registries registries;
    private final Function<String, Optional<String>> orgName;

    /** @param orgName by org id */
    public TenantImages(
            StateReader state, ImageSource source, Registries registries, Function<String, Optional<String>> orgName) {
        this.locations = new RepositoryLocations(state);
        this.releases = new Releases(state);
        this.source = source;
        this.registries = registries;
        this.orgName = orgName;
    }

    @Override
    public ReleaseImage resolve(OrgScope org, String reference) {
        ImageReference parsed = parse(reference);
        if (!registries.isBuiltIn(parsed.registry())) {
            return external(org.orgId(), reference, parsed.registry());
        }
        String name = orgName.apply(org.orgId()).orElse("");
        boolean own = registries
                .builtInOwner(parsed.path())
                .map(org.orgId()::equals)
                .orElse(parsed.path().startsWith(name + "/"));
        if (!own) {
            throw new ProblemException(Problem.of(
                            ErrorCode.IMAGE_NOT_FOUND,
                            "there is no image " + reference + " in this org's part of the registry")
                    .withHint("push it below " + parsed.host() + "/" + name + "/"));
        }
        if (!org.reach().contains(locations.of(org.orgId(), parsed.path()))) {
            return released(org, parsed);
        }
        ReleaseImage image = builtIn(parsed);
        // By digest, the server's token also finds the images of a deleted org that had this path.
        if (registries.builtInHolds("", parsed.path(), image.digest())
                && !registries.builtInHolds(org.orgId(), parsed.path(), image.digest())) {
            throw notFound(parsed);
        }
        return image;
    }

    /** Outside the repositories of their grants, callers may use only the images that their apps' releases already have. */
    private ReleaseImage released(OrgScope org, ImageReference reference) {
        try {
            ReleaseImage image = builtIn(reference);
            if (releases.anyUses(org, image)) {
                return image;
            }
        } catch (ProblemException e) {
            if (e.problem().code() != ErrorCode.IMAGE_NOT_FOUND) {
                throw e;
            }
        }
        throw new ProblemException(Problem.of(
                        ErrorCode.IMAGE_NOT_FOUND,
                        "there is no image " + reference + " in the repositories of your grants")
                .withHint("vt image push ARCHIVE NAME:TAG"));
    }

    /** For a standalone VM: an operator may use every image of the built-in registry, and no org's login. */
    public ReleaseImage resolveForOperator(String reference) {
        ImageReference parsed = parse(reference);
        return registries.isBuiltIn(parsed.registry()) ? builtIn(parsed) : external("", reference, parsed.registry());
    }

    private ReleaseImage external(String orgId, String reference, RegistryHost host) {
        RegistryConnection connection = registries.external(orgId, host);
        return source.resolve(reference, connection.credentials(), connection.route());
    }

    /** Every server has the same content, so this server asks itself, whichever server the reference names. */
    private ReleaseImage builtIn(ImageReference reference) {
        try {
            return source.resolve(
                    reference.at(registries.builtIn().local()).toString(),
                    new RegistryCredentials.Bearer(
                            registries.pullToken(reference.path()).getBytes(StandardCharsets.US_ASCII)),
                    RegistryRoute.unguarded(registries.builtInIsPlain(), RegistryTrust.only(registries.clusterCa())));
        } catch (ProblemException e) {
            if (e.problem().code() != ErrorCode.IMAGE_NOT_FOUND) {
                throw e;
            }
            throw notFound(reference);
        }
    }

    private static ProblemException notFound(ImageReference reference) {
        return new ProblemException(
                Problem.of(ErrorCode.IMAGE_NOT_FOUND, "the built-in registry has no image " + reference)
                        .withHint("vt image push ARCHIVE '" + reference + "'"));
    }

    private static ImageReference parse(String reference) {
        try {
            ImageReference parsed = ImageReference.parse(reference);
            RegistryHost _ = parsed.registry();
            return parsed;
        } catch (IllegalArgumentException e) {
            throw new ProblemException(
                    Problem.of(ErrorCode.INVALID_ARGUMENT, "image_ref is not an OCI reference: " + e.getMessage())
                            .withHint("write [HOST[:PORT]/]REPOSITORY[:TAG], with the repository in lower case"));
        }
    }
}
