package dev.vt.cli.apply;

import dev.vt.cli.apply.ProjectReader.Policy;
import dev.vt.cli.apply.ProjectReader.Release;
import dev.vt.cli.apply.ProjectReader.Scale;
import dev.vt.cli.apply.ProjectReader.Secrets;
import dev.vt.cli.manifest.ManifestFile;
import dev.vt.manifest.ProjectFile;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The actual state of a declared environment, with the comparisons that only the server can make. Settings that the file
 * does not manage are not read.
 *
 * @param sameSecrets the secrets that already have the value of the secrets file or of their source
 * @param policies each with the reference to the environment that it admits
 * @param release the newest that a process runs
 * @param preview the server's plan of the deploy; empty if it cannot plan one yet
 */
record ActualEnv(
        Secrets secrets,
        Set<String> sameSecrets,
        Map<Policy, String> policies,
        Optional<ProjectFile.Egress> egress,
        boolean ipv4,
        List<Scale> scales,
        List<RouteItem> routes,
        Optional<Release> release,
        Optional<DeployPreview> preview) {
    /** An environment that does not exist yet. */
    static final ActualEnv ABSENT = new ActualEnv(
            Secrets.NONE,
            Set.of(),
            Map.of(),
            Optional.empty(),
            false,
            List.of(),
            List.of(),
            Optional.empty(),
            Optional.empty());

    /** @param ids returns the id of a referenced environment, if it exists */
    static ActualEnv read(ProjectReader reader, DeclaredEnv env, String id, Function<String, Optional<String>> ids) {
        ProjectFile.Env settings = env.settings();
        Map<Policy, String> policies = new LinkedHashMap<>();
        reader.policies(id).forEach(policy -> policies.put(policy, reader.reference(policy.fromEnvId())));
        ManifestFile manifest = env.manifest();
        Optional<Release> release = manifest == null
                ? Optional.empty()
                : reader.releases(id).stream().findFirst();
        Optional<DeployPreview> preview = Optional.ofNullable(manifest)
                .map(file -> new ReleaseContent(env, file, release))
                .filter(content ->
                        release.isPresent() || content.missingImages().isEmpty())
                .map(content -> reader.preview(id, content.planBody()));
        return new ActualEnv(
                reader.secrets(id),
                sameSecrets(reader, env, id, ids),
                policies,
                settings.egress() == null ? Optional.empty() : Optional.of(reader.egress(id)),
                settings.ipv4() != null && reader.hasIpv4(id),
                settings.scale().isEmpty() ? List.of() : reader.scales(id),
                reader.routes(id),
                release,
                preview);
    }

    private static Set<String> sameSecrets(
            ProjectReader reader, DeclaredEnv env, String id, Function<String, Optional<String>> ids) {
        Set<String> same = new HashSet<>();
        if (!env.secretValues().isEmpty()) {
            same.addAll(reader.sameSecrets(id, env.encodedSecrets()));
        }
        env.sharedSecrets()
                .forEach((from, names) -> ids.apply(from)
                        .ifPresent(source -> reader.sameSecrets(id, source).stream()
                                .filter(names::contains)
                                .forEach(same::add)));
        return same;
    }
}
