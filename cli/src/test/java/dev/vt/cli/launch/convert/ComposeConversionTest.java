package dev.vt.cli.launch.convert;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.cli.error.CliException;
import dev.vt.images.ImageHealthCheck;
import dev.vt.manifest.BuildSpec;
import dev.vt.manifest.EffectiveManifest;
import dev.vt.manifest.ManifestResult;
import dev.vt.manifest.Manifests;
import dev.vt.manifest.ProcessSpec;
import dev.vt.manifest.SecretReferences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ComposeConversionTest {
    @TempDir
    Path directory;

    private final Map<String, ImageFacts> images = new HashMap<>();

    private final Map<String, String> storage = new HashMap<>();
    private List<String> publish = List.of();

    private record Result(Conversion conversion, String text, EffectiveManifest manifest) {
        ProcessSpec process(String name) {
            return manifest.process(name).orElseThrow();
        }

        List<String> losses() {
            return conversion.losses().stream().map(Loss::id).toList();
        }

        List<String> routes() {
            return conversion.routeLines("h.test");
        }

        String skipped() {
            return String.join("\n", conversion.skipped());
        }

        String secret(String name) {
            return new String(conversion.secretValues().get(name), UTF_8);
        }
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
    }

    private Result convert(String yaml) throws IOException {
        write("compose.yaml", yaml);
        Conversion conversion = SourceFile.convert(
                directory.resolve("compose.yaml"),
                "compose.yaml",
                new SourceFile.Options(
                                directory,
                                null,
                                null,
                                null,
                                reference -> images.getOrDefault(reference, ImageFacts.NONE))
                        .with(publish, storage));
        String text = conversion.manifest("app", "default", conversion.image().orElse(null), "app.example.com");
        ManifestResult read = Manifests.read(text.getBytes(UTF_8));
        assertThat(read).as(text).isInstanceOf(ManifestResult.Valid.class);
        return new Result(
                conversion, text, ((ManifestResult.Valid) read).manifest().effective("prod"));
    }

    @ParameterizedTest
    @CsvSource({
        "$SET/x,a/x",
        "${SET}b,ab",
        "$$SET,$SET",
        "${EMPTY:-d},d",
        "${EMPTY-d},''",
        "${UNSET-d},d",
        "${UNSET:-${SET}-x},a-x",
        "${SET:-${UNSET}},a",
        "${SET:+r},r",
        "${EMPTY:+r},''",
        "${EMPTY+r},r",
        "${SET:?no},a",
        "5$,5$",
        "${EMPTY:?no},${EMPTY}",
        "x${UNSET},${UNSET}"
    })
    void variablesFollowTheRulesOfCompose(String value, String expected) {
        assertThat(Interpolation.resolve(value, Map.of("SET", "a", "EMPTY", "")))
                .hasToString(expected);
    }

    @Test
    void aStackBecomesOneAppWithAStartOrder() throws IOException {
        write(".env", "VERSION=1.4.2\n");
        images.put("postgres:17", new ImageFacts(List.of(5432), List.of("/var/lib/postgresql/data"), null));
        images.put("flows:1.4.2", new ImageFacts(List.of(5678), List.of(), null));

        Result result = convert("""
                services:
                  db: {image: "postgres:17"}
                  migrate: {image: "flows:${VERSION:-latest}", command: migrate, depends_on: [db]}
                  flows:
                    image: flows:${VERSION:-latest}
                    depends_on: {migrate: {condition: service_completed_successfully}}
                  tool: {build: ./tool, profiles: [debug]}
                """);

        assertThat(result.conversion.image()).contains("flows:1.4.2");
        assertThat(result.manifest.processes()).containsOnlyKeys("db", "flows", "migrate");
        assertThat(result.process("db").image()).isEqualTo("postgres:17");
        assertThat(result.process("db").mounts())
                .extracting(ProcessSpec.Mount::path)
                .containsExactly("/var/lib/postgresql/data");
        assertThat(result.process("migrate").restart().policy()).isEqualTo("never");
        assertThat(result.process("migrate").ports()).isEmpty();
        assertThat(result.process("flows").dependsOn()).containsExactly("migrate");
        assertThat(result.text).contains("[[routes]]\nprocess = \"flows\"\nport = 5678\n");
        assertThat(result.skipped()).contains("services.tool: it does not run");
    }

    @Test
    void theOverrideFileAndExtendsAreMerged() throws IOException {
        write(
                "common.yaml",
                "services:\n  base: {image: 'shop:1', environment: [A=base, B=base, C=base], user: root}\n");
        write("compose.override.yaml", """
                services:
                  web:
                    environment: [C=override]
                    command: [c]
                    ports: !override ["80:3000"]
                    working_dir: !reset null
                """);

        ProcessSpec web = convert("""
                services:
                  web:
                    extends: {file: common.yaml, service: base}
                    environment: {B: own}
                    command: [a, b]
                    ports: ["8080:8080"]
                    working_dir: /srv
                """).process("web");

        assertThat(web.vars()).isEqualTo(Map.of("A", "base", "B", "own", "C", "override"));
        assertThat(web.args()).containsExactly("c");
        assertThat(web.ports()).extracting(ProcessSpec.Port::internal).containsExactly(3000);
        assertThat(web.workdir()).isNull();
        assertThat(web.user()).isEqualTo("root");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "environment: [DB_PASS=canary]", "environment: [APP_KEY=canary]",
                        "environment: [database__connection__password=canary]",
                "environment: ['URL=redis://:canary@cache']", "environment: ['DB=Server=db;Password=canary']",
                        "environment: ['DB=root:canary@tcp(db)/shop']",
                "environment: ['LOGIN=admin/${ADMIN_PASSWORD}']", "environment: ['LOGIN=${OTHER_TOKEN:-canary}']",
                        "env_file: .env",
                "command: redis-server --requirepass canary", "command: [serve, --api-token=canary]",
                        "command: [serve, '${ADMIN_PASSWORD}']",
                "entrypoint: sh -c 'mysql -h db -pcanary'", "user: '${ADMIN_PASSWORD}'",
                        "volumes: ['${ADMIN_PASSWORD}:/data']"
            })
    void aCredentialReachesNeitherTheManifestNorAMessage(String setting) throws IOException {
        write(".env", "ADMIN_PASSWORD=canary\n");

        Result result = convert("services:\n  web:\n    image: shop:1\n    " + setting + "\n");

        assertThat(result.text + result.skipped()).doesNotContain("canary");
        if (!setting.matches("(user|volumes).*")) {
            assertThat(result.conversion.secretValues().values())
                    .singleElement()
                    .matches(value -> new String(value, UTF_8).contains("canary"));
        } else {
            assertThat(result.skipped()).contains("services.web." + setting.replaceFirst(":.*", ": "));
        }
    }

    @Test
    void eachProcessReceivesOnlyItsOwnSecrets() throws IOException {
        write("root.txt", "from a file");

        Result result = convert("""
                services:
                  web: {image: "shop:1", environment: {PASSWORD: one, API_TOKEN: $TOKEN, OPTIONAL: null}}
                  db: {image: "mysql:8", environment: {PASSWORD: two}, secrets: [db-root]}
                  cache: {image: "redis:7"}
                secrets:
                  db-root: {file: root.txt}
                """);

        assertThat(result.process("web").secretsOnly())
                .isEqualTo(Map.of("PASSWORD", "PASSWORD", "API_TOKEN", "API_TOKEN"));
        assertThat(result.process("db").secretsOnly())
                .isEqualTo(Map.of("PASSWORD", "DB_PASSWORD", "db-root", "db-root"));
        assertThat(result.process("db").secretsFiles()).isTrue();
        assertThat(result.process("cache").secretsOnly()).isEmpty();
        assertThat(List.of(result.secret("PASSWORD"), result.secret("DB_PASSWORD"), result.secret("db-root")))
                .containsExactly("one", "two", "from a file");
        assertThat(result.conversion.missingSecrets()).containsExactly("API_TOKEN");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{VERSION: 22, NPM_TOKEN: canary, HOME: }", "[VERSION=22, NPM_TOKEN=canary, HOME]"})
    void buildSettingsAreCarriedOverWithoutCredentials(String arguments) throws IOException {
        Result result = convert(
                "services: {web: {build: {context: ./web, dockerfile: Prod, target: run, args: " + arguments + "}}}");

        assertThat(((ManifestResult.Valid) Manifests.read(result.text.getBytes(UTF_8)))
                        .manifest()
                        .build())
                .isEqualTo(new BuildSpec("web", "Prod", "run", Map.of("VERSION", "22")));
        assertThat(result.skipped()).contains("args.NPM_TOKEN", "args.HOME").doesNotContain("canary");
    }

    @Test
    void theBuildContextIsNotMountedOverItsImage() throws IOException {
        Files.createDirectory(directory.resolve("src"));
        write("src/app.js", "");

        Result result = convert("""
                services:
                  web:
                    build: ./src
                    volumes: ["./src:/app", "./data:/data", "./app.conf:/opt/app.conf:ro", "/var/run/docker.sock:/var/run/docker.sock"]
                """);

        assertThat(result.process("web").mounts())
                .extracting(ProcessSpec.Mount::path)
                .containsExactly("/data");
        assertThat(result.skipped())
                .contains("./src: it is not mounted", "./app.conf was not copied", "no Docker socket");
    }

    @Test
    void configurationFilesAreCopiedAndThoseWithACredentialBecomeSecrets() throws IOException {
        String nginx = "server {\n\tlocation / { proxy_pass http://web:8080; return 200 'a\\n'; }\n}\n";
        write("nginx.conf", nginx);
        write("redis.conf", "requirepass canary\n");
        Files.createDirectory(directory.resolve("init"));
        write("init/1.sql", "SELECT '''a';\r\n");

        Result result = convert("""
                services:
                  proxy:
                    image: nginx:1
                    volumes: ["./nginx.conf:/etc/nginx/nginx.conf:ro", "./redis.conf:/etc/redis.conf:ro", "./init:/docker-entrypoint-initdb.d", "/etc/hostname:/etc/name:ro"]
                """);

        assertThat(result.process("proxy").files())
                .containsExactly(
                        new ProcessSpec.File("/etc/nginx/nginx.conf", nginx, false),
                        new ProcessSpec.File("/etc/redis.conf", "${secret:PROXY_REDIS_CONF}", false),
                        new ProcessSpec.File("/docker-entrypoint-initdb.d/1.sql", "SELECT '''a';\r\n", false));
        assertThat(result.secret("PROXY_REDIS_CONF")).isEqualTo("requirepass canary\n");
        assertThat(result.skipped())
                .contains("redis.conf may contain a credential", "/etc/hostname was not copied: it is outside");
    }

    @Test
    void aProxyGetsTheRouteButDoesNotGiveTheAppItsImage() throws IOException {
        Result result = convert("""
                services:
                  proxy: {image: "nginx:1", ports: ["80:80"], depends_on: [web]}
                  web: {image: "shop:1"}
                """);

        assertThat(result.conversion.image()).contains("shop:1");
        assertThat(result.text).contains("[[routes]]\nprocess = \"proxy\"\nport = 80\n");
    }

    @Test
    void theRouteReplacesTraefik() throws IOException {
        Result result = convert("""
                services:
                  proxy: {image: "traefik:v3", ports: ["80:80"], volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]}
                  flows: {image: "flows:1", ports: ["127.0.0.1:5678:5678"], labels: ["traefik.http.routers.flows.tls=true"]}
                """);

        assertThat(result.manifest.processes()).containsOnlyKeys("flows");
        assertThat(result.text).contains("[[routes]]\nprocess = \"flows\"\nport = 5678\n");
    }

    @Test
    void everyNameOfAServiceBecomesAnAlias() throws IOException {
        Result result = convert("""
                services:
                  web: {image: "shop:1", links: ["my_db:linked"], environment: {DB_HOST: shop-my_db-1}}
                  my_db: {image: "postgres:17", container_name: Shop_PG, hostname: pg, networks: {default: {aliases: [db.local]}}}
                """);

        assertThat(result.process("my-db").settings().aliases())
                .containsExactly("db.local", "linked", "my_db", "pg", "shop-my_db-1", "shop_pg");
        assertThat(result.losses()).isEmpty();
    }

    @Test
    void anImageWithAnUnsetVariableIsRefused() {
        assertThatThrownBy(() -> convert("services:\n  web: {image: 'shop:${TAG}'}\n"))
                .isInstanceOf(CliException.class)
                .hasMessageContaining("the variable TAG is not set in .env");
    }

    @Test
    void aliasesCannotExpandWithoutLimit() {
        StringBuilder yaml = new StringBuilder("x-0: &a0 [a, b]\n");
        for (int i = 1; i < 40; i++) {
            yaml.append("x-%d: &a%d [*a%d, *a%d]\n".formatted(i, i, i - 1, i - 1));
        }

        assertThatThrownBy(() -> convert(yaml.toString()))
                .isInstanceOf(CliException.class)
                .hasMessageContaining("too large");
    }

    @ParameterizedTest
    @CsvSource({
        "sqlcmd -U sa -P hunter2,true",
        "sqlcmd -U sa -P $SA_PASS,false",
        "curl -u elastic:hunter2 localhost:9200,true",
        "curl -u elastic:${PASS} localhost:9200,false",
        "curl -H Authorization: Bearer hunter2 localhost,true",
        "curl -f http://localhost:8080/health,false"
    })
    void credentialsInTheCommandsOfClientsAreFound(String command, boolean found) {
        assertThat(Credentials.inCommand(List.of(command))).isEqualTo(found);
    }

    @Test
    void healthChecksBecomeCommandChecksUnlessTheyAreOff() throws IOException {
        Result result = convert("""
                services:
                  shell:
                    image: a
                    healthcheck: {test: [CMD-SHELL, 'test -e $$HOME/up'], interval: 5s, timeout: 10s, retries: 7, start_period: 1m}
                  off:
                    image: b
                    healthcheck: {test: [CMD, a], disable: true}
                  secret:
                    image: c
                    healthcheck: {test: 'mysqladmin ping --password=hunter2'}
                """);

        assertThat(result.process("shell").health())
                .isEqualTo(new ProcessSpec.Health(
                        null,
                        "command",
                        null,
                        5,
                        10,
                        60,
                        1,
                        7,
                        Map.of(),
                        List.of("/bin/sh", "-c", "test -e $HOME/up")));
        assertThat(result.process("off").health()).isNull();
        assertThat(result.process("secret").secretReferences()).containsExactly("SECRET_ARGUMENT");
        assertThat(result.secret("SECRET_ARGUMENT")).isEqualTo("mysqladmin ping --password=hunter2");
        assertThat(result.skipped()).doesNotContain(".health");
        assertThat(result.text() + result.skipped()).doesNotContain("hunter2");
    }

    @Test
    void theHealthCheckOfTheImageAppliesUnlessTheServiceChangesIt() throws IOException {
        images.put(
                "shop:1", new ImageFacts(List.of(80), List.of(), new ImageHealthCheck(List.of("/check"), 20, 3, 0, 0)));

        Result result = convert("""
                services:
                  web: {image: "shop:1", ports: ["80:80"]}
                  slow: {image: "shop:1", healthcheck: {interval: 1m}}
                  unchecked: {image: "shop:1", healthcheck: {test: [NONE]}}
                  worker: {image: "shop:1", command: work}
                """);

        String check = "health]\ntype = \"command\"\ncommand = [\"/check\"]\nport = 80\ninterval_seconds = ";
        assertThat(result.text)
                .contains("web." + check + "20\ntimeout_seconds = 3", "slow." + check + "60\ntimeout_seconds = 3")
                .contains("unchecked.health]\nport = 80\n")
                .doesNotContain("worker.health");
        assertThat(result.skipped()).contains("services.worker.healthcheck", "the service has its own command");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            --password ${PASS}            | --password,${secret:PASS}            | --password,canary
            [-u, 'r://u:$PASS@h', $$PASS] | -u,r://u:${secret:PASS}@h,$PASS      | -u,r://u:canary@h,$PASS
            -p "${TWO_PASS}"              | -p,${secret:TWO_PASS}                | -p,canary two
            ${TWO_PASS}                   | ${secret:WEB_ARGUMENT},${secret:WEB_ARGUMENT_2} | canary,two
            -p ${TOKEN:-${PASS}}          | -p,${secret:PASS}                    | -p,canary
            -p ${OWN_PASS:-canary}        | -p,${secret:OWN_PASS_2}              | -p,canary
            --requirepass canary -v       | --requirepass,${secret:WEB_ARGUMENT},-v | --requirepass,canary,-v
            --token=canary                | --token=${secret:WEB_ARGUMENT}       | --token=canary
            """)
    void aCommandWithACredentialRunsAsItDidInCompose(String command, String written, String started)
            throws IOException {
        write(".env", "PASS=canary\nTWO_PASS=canary two\n");
        Result result =
                convert("services:\n  web:\n    image: a\n    environment: {OWN_PASS: other}\n    command: " + command);

        assertThat(result.process("web").substituteSecrets()).isTrue();
        assertThat(result.process("web").args()).containsExactly(written.split(",", -1));
        assertThat(SecretReferences.replace(written, result::secret)).isEqualTo(started);
        assertThat(result.text + result.skipped()).doesNotContain("canary");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "command: '-p ${PASS}'",
                "entrypoint: [a, '${PASS:?}']",
                "healthcheck: {test: [CMD, a, $PASS]}",
                "environment: {PASS: $UNSET}"
            })
    void anUnsetPasswordMustBeSetBeforeADeploy(String setting) throws IOException {
        Result result = convert("services: {web: {image: a, " + setting + "}}");

        assertThat(result.process("web").secretReferences()).containsExactly("PASS");
        assertThat(result.conversion.missingSecrets()).containsExactly("PASS");
    }

    @Test
    void aCommandThatCannotBeReadIsRefused() {
        assertThatThrownBy(() -> convert("services: {web: {image: a, command: --name it's}}"))
                .hasMessageContaining("services.web.command, or a variable in it, has a quote that is not closed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "labels: ['traefik.http.middlewares.a.basicauth.users=${USERS}']",
                "labels: {traefik.http.routers.web.middlewares: sso@file}",
                "volumes: ['../missing:/etc/nginx/.htpasswd']",
                "configs: [rules]",
                "env_file: missing.env",
                "secrets: [missing]",
                "extends: {file: ../base.yaml, service: a}",
                "ports: ['${ADDRESS}:80:80']",
                "ports: ['100.64.0.7:80:80']",
                "ports: ['192.168.1.2:80:80']"
            })
    void aServiceThatLosesARestrictionIsNotPublished(String setting) throws IOException {
        String service = "services: {web: {image: a, expose: [80], %s}}";
        assertThat(convert(service.formatted("volumes: ['/etc/localtime:/etc/localtime']")).text)
                .contains("[[routes]]");

        Result result = convert(service.formatted(setting));

        assertThat(result.text).doesNotContain("[[routes]]");
        assertThat(result.skipped()).contains("the app has no route", "--port");
    }

    @Test
    void aSecondDockerfileIsBuiltAndItsServiceKeepsTheRoute() throws IOException {
        Result result = convert("services: {web: {build: ., expose: [80]}, gate: {build: gate, ports: ['80:80']}}");

        assertThat(result.text).contains("[image.build]\ncontext = \"gate\"", "[processes.web.build]\ncontext = \".\"");
        assertThat(result.routes()).containsExactly("https://h.test to gate:80");
    }

    @Test
    void everyWritableMountPersistsAndKeepsItsPlaceAfterAnEdit() throws IOException {
        write("notes.db", "");
        Result first = convert("""
                services:
                  web: {image: a, volumes: ["./config/:/etc/forge", "./certs:/etc/certs", "./notes.db:/srv/notes.db", "./media:/m"]}
                  job: {image: a, volumes: ["./media/new:/in:ro"]}
                """);
        storage.putAll(first.conversion.storage());

        assertThat(first.losses()).isEmpty();
        assertThat(storage)
                .isEqualTo(Map.of(
                        "./config",
                        "config",
                        "./certs",
                        "web-files/certs",
                        "./notes.db",
                        "web-files/notes.db",
                        "./media",
                        "media"));
        assertThat(first.process("web").binds())
                .contains(new ProcessSpec.Bind("web-files", "/srv/notes.db", false, "notes.db", true, false));
        assertThat(first.process("job").binds())
                .containsExactly(new ProcessSpec.Bind("media", "/in", true, "new", false, true));
        assertThat(convert(
                                "services: {site: {image: a, volumes: ['./certs:/c']}, job: {image: a, volumes_from: [site]}}")
                        .process("job")
                        .binds())
                .containsExactly(new ProcessSpec.Bind("web-files", "/c", false, "certs", false, true));
    }

    @Test
    void projectFilesAreCopiedButCredentialsAndDataAreNot() throws IOException {
        Files.createDirectory(directory.resolve("site"));
        write("site/index.html", "mine");
        write("site/.env", "A=canary");
        write("dump.sql", "-- large\n".repeat(10_000));
        write("notes.db", "rows");
        write("nginx.conf", "resolver 127.0.0.11;");

        Result result = convert(
                "services: {web: {image: a, volumes: ['./site:/www', './dump.sql:/d.sql', './notes.db:/n.db', '$PWD/nginx.conf:/etc/nginx/nginx.conf']}}");

        assertThat(result.text)
                .contains("source = \"site\"\npath = \"/www\"", "source = \"dump.sql\"")
                .doesNotContain("canary", "source = \"notes");
        assertThat(result.process("web").files())
                .containsExactly(
                        new ProcessSpec.File("/.vt-copy/www/.env", "${secret:WEB__ENV}", false),
                        new ProcessSpec.File("/etc/nginx/nginx.conf", "resolver 100.64.15.254;", false));
        assertThat(result.losses()).containsExactly("services.web.volumes:./notes.db");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            80:3000, 8081:8080, 2222:22, 5432:5432 | https://h.test to web:3000; https://h.test:8081 to web:8080; TCP port 2222 to web:22
            80:80, 443:443, 443:443/udp            | TLS for h.test to web:443; http://h.test to web:80
            5353:53, 5353:53/udp                   | TCP port 5353 to web:53; UDP port 5353 to web:53
            7000-7001:21115-21116                  | TCP port 7000 to web:21115; TCP port 7001 to web:21116
            """)
    void publishedPortsGetRoutes(String ports, String routes) throws IOException {
        assertThat(String.join(
                        "; ",
                        convert("services: {web: {image: a, ports: [" + ports + "]}}")
                                .routes()))
                .isEqualTo(routes);
    }

    @Test
    void aLoopbackPortIsOfferedARoute() throws IOException {
        String file =
                "services: {web: {image: a, ports: ['127.0.0.1:3000:3000']}, feed: {image: b, ports: ['127.0.0.1:4000:4000']}}";
        assertThat(convert(file).conversion.offers()).containsExactly("web:3000", "feed:4000");

        publish = List.of("web:3000", "feed:4000=/feed");

        assertThat(convert(file).routes())
                .containsExactly("https://h.test to web:3000", "https://h.test/feed to feed:4000");
    }

    @Test
    void aSlowStartIsAwaitedAsLongAsDockerWould() throws IOException {
        assertThat(convert(
                                "services: {web: {image: a, healthcheck: {test: a, start_period: 10m, interval: 5s, timeout: 9s, retries: 200}}}")
                        .process("web")
                        .deploy()
                        .startupTimeoutSeconds())
                .isEqualTo(1609);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "restart: ALWAYS",
                "mem_limit: lots",
                "ports: [http]",
                "volumes: ['a:/b:readonly']",
                "healthcheck: {test: [curl]}",
                "healthcheck: {test: a, interval: soon}",
                "depends_on: {web: {condition: healthy}}"
            })
    void anUnknownValueIsAnError(String setting) {
        assertThatThrownBy(() -> convert("services: {web: {image: a, " + setting + "}}"))
                .isInstanceOf(CliException.class)
                .hasMessageContainingAll("services.web." + setting.replaceFirst(":.*", ""), "must");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            volumes: [/run/docker.sock:/d] | services.web.volumes:/run/docker.sock
            volumes: [/srv/photos:/p]      | services.web.volumes:/srv/photos
            environment: [PASS]            | services.web.environment.PASS
            network_mode: host             | services.web.network_mode
            volume: [a:/b]                 | services.web.volume
            networks: [front]              | networks
            ports: [25:25]                 | services.web.ports:25
            """)
    void aLossMustBeAccepted(String setting, String id) throws IOException {
        Conversion conversion =
                convert("services: {db: {image: b, init: true}, web: {image: a, " + setting + "}}").conversion;

        assertThatThrownBy(() -> conversion.requireAccepted(List.of(), "")).hasMessageContaining(id + ": ");
        conversion.requireAccepted(List.of(id), "");
    }

    @Test
    void anEnvFileFollowsTheRulesOfCompose() throws IOException {
        write(
                ".env",
                IntStream.range(0, 300).mapToObj(n -> "KEY_" + n + "=\n").collect(Collectors.joining())
                        + "A=one\nA=two\nB=\"$A ${NO:-d} \\$A\"\nINHERITED\n");

        Result result = convert("services: {web: {image: a, env_file: .env}}");

        assertThat(result.process("web").vars()).hasSize(300);
        assertThat(result.secret("B")).isEqualTo("two d $A");
    }

    @Test
    void anOverrideFileAppliesUnderEitherName() throws IOException {
        write("docker-compose.override.yml", "services: {web: {ports: !override ['127.0.0.1:80:80']}}");

        assertThat(convert("services: {web: {image: a, ports: ['80:80']}}").routes())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "environment: {smtp_user: 'me:canary'}",
                "environment: [VPN_PSK=canary]",
                "environment: [REDIS_ARGS=--requirepass canary]",
                "environment: [HEADERS=Authorization=Bearer canary]",
                "environment: [ADMIN]",
                "command: serve $ADMIN",
                "command: serve $FLAGS"
            })
    void aCredentialUnderAnOrdinaryNameStaysSecret(String setting) throws IOException {
        write(".env", "PASSWORD=canary\nADMIN=root/${PASSWORD}\nFLAGS=\"-x ${PASSWORD}\"\n");

        Result result = convert("services: {web: {image: a, " + setting + "}}");

        assertThat(result.text + result.skipped()).doesNotContain("canary");
        assertThat(result.conversion.secretValues().keySet())
                .anyMatch(name -> result.secret(name).contains("canary"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE USER a IDENTIFIED BY 'canary';",
                "<password>canary</password>",
                "<entry name='database.password'>canary</entry>",
                "define('DB_PASSWORD', 'canary');",
                "$c['password'] = 'canary';",
                "secret_key_base: canary"
            })
    void aCredentialInAMountedFileStaysSecret(String content) throws IOException {
        write("setup", content);

        Result result = convert("services: {web: {image: a, volumes: ['./setup:/setup:ro']}}");

        assertThat(result.text).doesNotContain("canary");
        assertThat(result.secret("WEB_SETUP")).isEqualTo(content);
    }

    @Test
    void aRenamedSecretKeepsItsValueInAProcessThatHasEveryName() throws IOException {
        Result result = convert("""
                services:
                  web: {image: a, environment: {PASSWORD: one}}
                  db: {image: b, environment: {PASSWORD: two, DB_PASSWORD: two}}
                """);

        assertThat(result.process("db").secretsOnly()).containsEntry("PASSWORD", "DB_PASSWORD");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ports: [80:80, 127.0.0.1:8080:8080]               | zip@docker      | 1
        ports: [80:80]                                    | zip, sso@docker | 0
        ports: [100.64.0.7:80:80]                         | zip             | 0
        command: --entrypoints.web.http.middlewares=sso   | zip             | 0
        """)
    void theRestrictionsOfTraefikAreNotDropped(String setting, String middlewares, int routes) throws IOException {
        String file = """
                services:
                  proxy: {image: traefik, volumes: [/run/docker.sock:/d, ./proxy:/etc/traefik], %s}
                  web:
                    image: a
                    expose: [80]
                    labels: ["traefik.http.routers.a.middlewares=%s", traefik.http.middlewares.zip.compress=true]
                """.formatted(setting, middlewares);
        assertThat(convert(file).routes()).hasSize(routes);

        Files.createDirectory(directory.resolve("proxy"));
        write("proxy/traefik.yml", "entryPoints: {web: {http: {middlewares: [sso]}}}");
        assertThat(convert(file).losses()).containsExactly("routes");
    }

    @Test
    void aDirectoryNamedLikeAScriptAndAVolumeBelowReadOnlyFilesPersist() throws IOException {
        Files.createDirectory(directory.resolve("acme"));
        Files.createDirectory(directory.resolve("site"));
        images.put("a", new ImageFacts(List.of(), List.of("/www", "/www/uploads"), null));

        Result result =
                convert("services: {web: {image: a, volumes: [./acme:/etc/acme.sh, ./new:/acme.sh, ./site:/www:ro]}}");

        assertThat(result.conversion.storage()).containsOnlyKeys("./acme", "./new", "web:/www/uploads");
        assertThat(result.text).doesNotContain("file = true");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        image: pihole/pihole, ports: [53:53/udp] | services.web.ports:client-address
        image: a, ports: [2525:25]               | services.web.ports:client-address
        image: rabbitmq, hostname: queue         | services.web.hostname
        image: a, volumes: [$MEDIA:/m]           | services.web.volumes:MEDIA
        """)
    void aDifferenceThatEndangersThisServiceIsALoss(String settings, String id) throws IOException {
        assertThat(convert("services: {web: {" + settings + "}}").losses()).containsExactly(id);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ports: [21116:21116/udp]                                   | NAT traversal
        ports: [25565:25565]                                       | client's address
        hostname: mail.example.com, expose: [80]                   | set the public name
        environment: [ROOT_URL=http://localhost], expose: [80]     | ROOT_URL: it names localhost
        ports: [8100:80], healthcheck: {test: curl localhost:8100} | the host's port instead of 80
        """)
    void aDifferenceThatMayMatterIsNoted(String settings, String note) throws IOException {
        assertThat(convert("services: {web: {image: a, " + settings + "}}")
                        .conversion
                        .notes())
                .singleElement()
                .asString()
                .contains(note);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        environment: [OPTS=-Xms128m -Xmx512m]  | 1Gi
        command: --innodb-buffer-pool-size=4G  | 5Gi
        mem_reservation: 2g                    | 2Gi
        mem_reservation: 128m                  | 512Mi
        command: java -Xmx1g, mem_limit: 1200m | 1200Mi
        """)
    void memoryWithoutALimitCoversWhatTheServiceDeclares(String settings, String memory) throws IOException {
        assertThat(convert("services: {web: {image: a, " + settings + "}}").text)
                .contains("memory = \"" + memory + "\"");
    }

    @Test
    void aLinkIsADependency() throws IOException {
        Result result = convert("services: {web: {image: a, links: ['db:sql']}, db: {image: b}}");

        assertThat(result.process("web").dependsOn()).containsExactly("db");
    }
}
