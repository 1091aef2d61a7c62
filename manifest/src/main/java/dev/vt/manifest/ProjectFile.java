package dev.vt.manifest;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.kernel.Json;
import dev.vt.manifest.schema.ProjectSchema;
import dev.vt.manifest.toml.TomlDocument;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A valid project file, which declares the databases, apps and environments of a project. {@link ProjectSchema} describes the keys.
 * A null component is a setting that the file does not manage.
 *
 * @param apps in the order of the file
 */
@JsonNaming(SnakeCaseStrategy.class)
public record ProjectFile(
        String schemaVersion,
        @Nullable String imageLayout,
        Project project,
        Map<String, Database> databases,
        Map<String, App> apps) {
    public static final String DEFAULT_NAME = "vt-project.toml";

    /** The result of {@link #read}. */
    public sealed interface Result {
        record Valid(ProjectFile file) implements Result {}

        record Invalid(List<Finding> errors) implements Result {}
    }

    public record Project(String name, @Nullable String description) {}

    @JsonNaming(SnakeCaseStrategy.class)
    public record Database(
            @Nullable String image,
            @Nullable String localImage,
            @Nullable String region,
            @Nullable Long memoryBytes,
            @Nullable Long diskBytes,
            @Nullable Boolean standby,
            @Nullable Boolean allowCreateDatabase,
            @Nullable String data,
            Map<String, String> settings) {}

    public record App(
            @Nullable String description, @Nullable String manifest, Map<String, Env> envs) {}

    @JsonNaming(SnakeCaseStrategy.class)
    public record Env(
            @Nullable String manifest,
            @Nullable String image,
            @JsonProperty("protected") @Nullable Boolean guarded,
            @Nullable Integer logDays,
            @Nullable Boolean logRedaction,
            @Nullable Boolean ipv4,
            @Nullable List<String> secrets,
            @Nullable String secretsFile,
            Map<String, String> sharedSecrets,
            @Nullable Map<String, String> databases,
            Map<String, String> volumeData,
            Map<String, Integer> scale,
            Map<String, String> localImages,
            @Nullable Egress egress,
            List<Policy> networkPolicies,
            List<Route> routes) {
        public boolean managesSecrets() {
            return secrets != null || secretsFile != null || !sharedSecrets.isEmpty();
        }
    }

    public record Egress(String mode, List<String> allow, boolean ipv4) {}

    /** @param from {@code APP/ENV} or {@code PROJECT/APP/ENV} */
    public record Policy(String from, int port) {}

    /** A route that is not part of a release. Its hostname and path prefix are normalized. */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Route(
            @Nullable String hostname,
            @Nullable String pathPrefix,
            int listenPort,
            String process,
            int port,
            String kind,
            String proxyProtocol,
            boolean backendExpectsProxyProtocol,
            String ipv4,
            boolean allowNoSni,
            boolean stripPrefix,
            boolean sticky,
            boolean compress,
            boolean http2,
            long maxBodyBytes,
            List<String> allow,
            String redirectTo) {
        public Route {
            hostname = hostname == null
                    ? null
                    : Hostnames.normalizeOrWildcard(hostname).orElse(hostname);
            String prefix = RouteRules.normalPrefix(Objects.requireNonNullElse(pathPrefix, ""));
            pathPrefix = prefix.isEmpty() ? null : prefix;
        }

        /** Returns what identifies the route in its environment, such as {@code shop.example.com:443/api}. */
        public String address() {
            return Objects.requireNonNullElse(hostname, "") + ":" + listenPort + (kind.equals(Ports.UDP) ? "/udp" : "")
                    + Objects.requireNonNullElse(pathPrefix, "");
        }
    }

    /** Parses and validates a project file. Never throws. */
    public static Result read(byte[] utf8) {
        return switch (TomlDocument.read(utf8)) {
            case TomlDocument.Broken broken -> new Result.Invalid(Manifests.findings(broken));
            case TomlDocument.Parsed parsed -> {
                Findings findings = new Findings();
                new ShapeCheck(findings).check(parsed.root(), ProjectSchema.ROOT);
                ProjectRules.check(new Fields(parsed.root()), findings);
                yield findings.errors().isEmpty()
                        ? new Result.Valid(Json.convert(
                                Normalizer.withDefaults(parsed.root(), ProjectSchema.ROOT), ProjectFile.class))
                        : new Result.Invalid(findings.errors());
            }
        };
    }

    /** Returns the file as TOML, without the keys that have their default. */
    public String text() {
        return TomlText.of(Json.toTree(this), ProjectSchema.ROOT);
    }
}
