package dev.vt.simulation.team.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.HttpMethod;
import dev.vt.kernel.Json;
import dev.vt.simulation.team.lab.Installation;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Calls operations by name, and signs an actor in again when its credential has expired. Not thread-safe. */
public final class Api implements AutoCloseable {
    public static final String PASSWORD = "correct horse battery";
    private static final Pattern PARAMETER = Pattern.compile("\\{(?!org_id)(\\w+)}");

    private final Installation installation;
    private final Map<String, Endpoint> endpoints = new HashMap<>();
    private final Map<Actor, List<String>> credentials = new EnumMap<>(Actor.class);
    private HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Set<String> conditional = new HashSet<>();
    private String origin;
    private final String orgId;
    private Map<String, ?> principal = Map.of();

    /** Bootstraps the cluster. */
    public Api(Installation installation) throws IOException {
        this.installation = installation;
        this.origin = "http://" + installation.address();
        Installation.ENDPOINTS.forEach(endpoint -> endpoints.put(endpoint.operation(), endpoint));
        orgId = anonymous(
                        "/v1/bootstrap",
                        Map.of(
                                "code",
                                installation.bootstrapCode(),
                                "email",
                                Actor.OWNER.email(),
                                "password",
                                PASSWORD,
                                "org_name",
                                "acme"))
                .text("receipt/ids/org");
    }

    public String orgId() {
        return orgId;
    }

    /** Restarts the server, and connects to it with TLS. */
    public void restartServer() throws IOException {
        close();
        installation.restartServer();
        try (InputStream ca = Files.newInputStream(installation.ca())) {
            KeyStore trusted = KeyStore.getInstance("PKCS12");
            trusted.load(null, null);
            trusted.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(ca));
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(trusted);
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(null, trust.getTrustManagers(), null);
            http = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .executor(Runnable::run)
                    .sslContext(tls)
                    .build();
            origin = "https://" + installation.address();
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot trust the cluster's CA", e);
        }
    }

    public void useForCi(Reply created) {
        principal = Map.of(
                "grant_type",
                "client_credentials",
                "client_id",
                created.require().text("resource/client_id"),
                "client_secret",
                created.body().text("secret"));
    }

    /** Returns the path parameters of an operation, except the org. */
    public List<String> parameters(String operation) {
        return PARAMETER
                .matcher(template(operation))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    public boolean isRead(String operation) {
        return endpoints.get(operation).method() == HttpMethod.GET;
    }

    private String template(String operation) {
        return "/"
                + String.join(
                        "/",
                        Objects.requireNonNull(endpoints.get(operation), operation)
                                .path()
                                .segments());
    }

    private String path(String operation, String... ids) {
        Iterator<String> values = List.of(ids).iterator();
        return PARAMETER
                .matcher(template(operation))
                .replaceAll(_ -> values.next())
                .replace("{org_id}", orgId);
    }

    public Item get(String operation, String... ids) {
        return call(Actor.OWNER, operation, Map.of(), ids).require();
    }

    /** Returns the resources, oldest first. There are none if vt has just deleted their parent. */
    public List<Item> list(Kind kind, String... parent) {
        return list(kind.list, "", parent);
    }

    /** @param filter further query parameters, each after an ampersand */
    public List<Item> list(String operation, String filter, String... parent) {
        List<Item> all = new ArrayList<>();
        String cursor = "";
        do {
            Reply page = reply(
                    operation,
                    send(Actor.OWNER, "GET", path(operation, parent) + "?limit=200" + filter + cursor, new byte[0]));
            if (isMissing(page)) {
                return List.of();
            }
            all.addAll(page.require().items("items"));
            cursor = page.body().has("next_cursor") ? "&cursor=" + page.body().text("next_cursor") : "";
        } while (!cursor.isEmpty());
        all.sort(Comparator.comparing(Item::id));
        return all;
    }

    /** Returns the last few resources, oldest first. */
    public List<Item> newest(Kind kind, String... parent) {
        Reply page = reply(
                kind.list, send(Actor.OWNER, "GET", path(kind.list, parent) + "?limit=12&order=desc", new byte[0]));
        return isMissing(page) ? List.of() : page.require().items("items").reversed();
    }

    private static boolean isMissing(Reply reply) {
        return reply.status() == 404 || reply.status() == 410;
    }

    /** Calls an operation, with the current version of the resource if it needs one. */
    public Reply call(Actor actor, String operation, Map<String, ?> body, String... ids) {
        String path = path(operation, ids);
        String method = endpoints.get(operation).method().name();
        byte[] json = method.equals("GET") || method.equals("DELETE") ? new byte[0] : Json.bytes(body);
        if (!conditional.contains(operation)) {
            Reply reply = reply(operation, send(actor, method, path, json));
            if (reply.status() != 428) {
                return reply;
            }
            conditional.add(operation);
        }
        Reply current = reply(operation, send(Actor.OWNER, "GET", path, new byte[0]));
        if (!current.accepted()) {
            current = reply(operation, send(Actor.OWNER, "GET", path.substring(0, path.lastIndexOf('/')), new byte[0]));
        }
        return reply(
                operation,
                send(
                        actor,
                        method,
                        path,
                        json,
                        "If-Match",
                        "\"" + current.body().json().path("resource_version").asLong(1) + "\""));
    }

    public Item anonymous(String path, Map<String, ?> body) {
        return reply(path, exchange("POST", path, Json.bytes(body), List.of())).require();
    }

    HttpResponse<byte[]> send(Actor actor, String method, String path, byte[] body, String... headers) {
        for (boolean retried = false; ; retried = true) {
            List<String> all = new ArrayList<>(credentials.computeIfAbsent(actor, this::signIn));
            all.addAll(List.of(headers));
            if (!method.equals("GET")) {
                all.addAll(List.of("Idempotency-Key", UUID.randomUUID().toString()));
            }
            HttpResponse<byte[]> response = exchange(method, path, body, all);
            boolean expired = response.statusCode() == 401
                    || (response.statusCode() == 403
                            && new String(response.body(), UTF_8).contains("step_up_required"));
            if (!expired || retried) {
                return response;
            }
            credentials.remove(actor);
        }
    }

    /** Returns the names and values of the headers that authenticate the actor. */
    private List<String> signIn(Actor actor) {
        if (actor == Actor.CI) {
            return List.of(
                    "Authorization",
                    "Bearer " + anonymous("/v1/auth/token", principal).text("access_token"));
        }
        HttpResponse<byte[]> response = exchange(
                "POST", "/v1/auth/login", Json.bytes(Map.of("email", actor.email(), "password", PASSWORD)), List.of());
        return List.of(
                "X-CSRF-Token",
                reply("auth.login", response).require().text("csrf_token"),
                "Cookie",
                response.headers().firstValue("Set-Cookie").orElseThrow().split(";")[0]);
    }

    private HttpResponse<byte[]> exchange(String method, String path, byte[] body, List<String> headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(origin + path))
                .timeout(Duration.ofMinutes(2))
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
                .header("Content-Type", "application/json")
                .header("Origin", origin);
        for (int i = 0; i < headers.size(); i += 2) {
            request.setHeader(headers.get(i), headers.get(i + 1));
        }
        try {
            HttpResponse<byte[]> response = http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
            if (response.statusCode() == 500) {
                throw new Violation(
                        "no internal error", method + " " + path + " " + new String(response.body(), UTF_8));
            }
            return response;
        } catch (IOException e) {
            throw new UncheckedIOException(method + " " + path, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    static Reply reply(String operation, HttpResponse<byte[]> response) {
        return new Reply(
                operation,
                response.statusCode(),
                new Item(
                        response.body().length == 0 || response.body()[0] != '{'
                                ? Json.object()
                                : Json.parse(response.body())));
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
