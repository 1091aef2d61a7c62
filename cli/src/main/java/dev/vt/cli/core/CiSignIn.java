package dev.vt.cli.core;

import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.http.Http;
import dev.vt.cli.json.JsonReader;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * Exchanges the ID token of a CI job for an access token, again whenever that is about to expire. It is held only in memory, because the next job on
 * the same runner may belong to another repository. Thread-safe.
 */
final class CiSignIn {
    private static final Duration REFRESH_MARGIN = Duration.ofMinutes(5);

    private record Issued(String accessToken, long expiresIn) {}

    private record GitHubResponse(String value) {}

    private final Session session;
    private String token = "";
    private Instant refreshAt = Instant.MIN;

    CiSignIn(Session session) {
        this.session = session;
    }

    /** Whether the environment names a service principal, and no other credential. */
    boolean applies() {
        return !variable("VT_CLIENT_ID").isEmpty()
                && variable("VT_CLIENT_SECRET").isEmpty()
                && variable("VT_TOKEN").isEmpty();
    }

    synchronized String token() {
        Instant now = session.shell().clock().instant();
        if (now.isAfter(refreshAt)) {
            String clientId = variable("VT_CLIENT_ID");
            Map<String, Object> request = Map.of(
                    "grant_type",
                    "urn:ietf:params:oauth:grant-type:token-exchange",
                    "client_id",
                    clientId,
                    "subject_token",
                    variable("VT_ID_TOKEN").isEmpty() ? fromGitHub(clientId) : variable("VT_ID_TOKEN"),
                    "subject_token_type",
                    "urn:ietf:params:oauth:token-type:id_token");
            Issued issued = session.publicApi()
                    .query("/v1/auth/token", request, "signing in as " + clientId)
                    .as(Issued.class);
            token = issued.accessToken();
            refreshAt = now.plusSeconds(issued.expiresIn()).minus(REFRESH_MARGIN);
        }
        return token;
    }

    private String fromGitHub(String audience) {
        String url = variable("ACTIONS_ID_TOKEN_REQUEST_URL");
        if (url.isEmpty()) {
            throw new CliException(
                    CliError.of(
                            "auth",
                            3,
                            "not_logged_in",
                            "VT_CLIENT_ID is set, but there is neither an ID token nor VT_CLIENT_SECRET",
                            "in GitHub Actions, give the job the permission id-token: write; in GitLab, declare VT_ID_TOKEN below id_tokens"));
        }
        Map<String, String> headers = Map.of(
                "Authorization",
                "Bearer " + variable("ACTIONS_ID_TOKEN_REQUEST_TOKEN"),
                "Accept",
                "application/json",
                "User-Agent",
                "vt");
        Duration timeout = session.timeout();
        try (Http.Response response = Http.send(
                new Http.Request("GET", URI.create(ApiClient.path(url, "audience", audience)), headers, null),
                timeout,
                timeout,
                timeout,
                null,
                session.shell().interrupts())) {
            if (response.status() != 200) {
                throw new IOException("status " + response.status());
            }
            return JsonReader.read(response.readAll()).as(GitHubResponse.class).value();
        } catch (IOException | IllegalArgumentException e) {
            throw new CliException(CliError.of(
                    "auth",
                    3,
                    "not_logged_in",
                    "cannot get an ID token from GitHub Actions: " + e.getMessage(),
                    "run the job again"));
        }
    }

    private String variable(String name) {
        return session.shell().env().getOrDefault(name, "").strip();
    }
}
