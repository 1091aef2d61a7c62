package dev.vt.control.deploy.rollout;

import dev.vt.control.apps.app.App;
import dev.vt.control.apps.app.Apps;
import dev.vt.control.apps.desired.DesiredReleases;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.release.PinnedImage;
import dev.vt.control.apps.release.Release;
import dev.vt.control.apps.release.ReleaseImages;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.iam.orgpolicy.OrgPolicies;
import dev.vt.control.iam.orgpolicy.OrgPolicy;
import dev.vt.control.iam.orgpolicy.Violation;
import dev.vt.images.ImageReference;
import dev.vt.images.RegistryHost;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Applies an org's policy to the deploys that users request. Thread-safe.
 *
 * @param builtIn whether a host is the built-in registry
 * @param limitedDeploys by environment id, see {@link DeployHistory#limited}
 */
public record DeployPolicy(
        OrgPolicies policies,
        Predicate<RegistryHost> builtIn,
        Apps apps,
        Envs envs,
        DesiredReleases desired,
        Function<String, Set<String>> limitedDeploys)
        implements Violation.Source {
    boolean needsApproval(Env env) {
        return env.guarded() && of(env).requireDeployApproval();
    }

    /** @throws ProblemException {@code policy_violation} */
    void requireAllowed(String orgId, ReleaseImages images) {
        OrgPolicy policy = policies.of(orgId);
        refused(policy, images).findFirst().ifPresent(image -> {
            throw new ProblemException(Problem.of(ErrorCode.POLICY_VIOLATION, notAllowed(image))
                    .withHint("use an image from: " + String.join(", ", policy.allowedRegistries())));
        });
    }

    static Problem approvalRequired(Env env, Release release) {
        return Problem.of(
                        ErrorCode.APPROVAL_REQUIRED,
                        "a deploy to " + env.name() + " needs the approval of a second person")
                .withHint("request it: vt deploy --release v" + release.number() + " --app "
                        + env.row().appId() + " --env " + env.name());
    }

    @Override
    public List<Violation> violations(String orgId, OrgPolicy policy) {
        List<Violation> found = new ArrayList<>();
        for (Env env : envs.inOrg(orgId)) {
            String name = apps.find(
                                    new OrgScope(orgId),
                                    Objects.requireNonNull(env.row().appId()))
                            .map(App::name)
                            .orElseThrow()
                    + "/" + env.name();
            desired.processes(env).values().stream()
                    .flatMap(process -> refused(policy, process.release().images()))
                    .distinct()
                    .forEach(image -> found.add(new Violation(name, notAllowed(image))));
            if (policy.requireDeployApproval() && !env.guarded() && env.name().startsWith("prod")) {
                found.add(new Violation(name, "the environment is not protected, so its deploys need no approval"));
            }
        }
        return found;
    }

    private Stream<String> refused(OrgPolicy policy, ReleaseImages images) {
        if (policy.allowedRegistries().isEmpty()) {
            return Stream.empty();
        }
        return images.all().stream().map(PinnedImage::imageRef).filter(reference -> {
            ImageReference image = ImageReference.parse(reference);
            return !policy.allows(image, builtIn.test(image.registry()));
        });
    }

    private OrgPolicy of(Env env) {
        return policies.of(Objects.requireNonNull(env.row().orgId()));
    }

    private static String notAllowed(String image) {
        return "the org does not allow the registry of the image " + image;
    }
}
