package dev.vt.control.iam.ssoprovider;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** A provider's endpoints and signing keys, and requests to it that are bounded in time and size. Thread-safe. */
record ProviderConnection(OIDCProviderMetadata metadata, JWKSet keys, SSLContext tls) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_RESPONSE_BYTES = 1 << 20;

    /** @throws ProblemException {@code sso_unavailable} */
    static ProviderConnection open(String issuer, ProviderSettings settings) {
        SSLContext tls = settings.trust().context();
        URI discovery = URI.create(issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration");
        try {
            OIDCProviderMetadata metadata = OIDCProviderMetadata.parse(get(discovery, tls));
            if (!metadata.getIssuer().getValue().equals(issuer)) {
                throw unavailable("the provider's issuer is " + metadata.getIssuer() + ", not " + issuer);
            }
            requireSecure(metadata.getAuthorizationEndpointURI());
            requireSecure(metadata.getTokenEndpointURI());
            return new ProviderConnection(metadata, JWKSet.parse(get(metadata.getJWKSetURI(), tls)), tls);
        } catch (ParseException | java.text.ParseException e) {
            throw unavailable(discovery + " does not describe an OpenID Connect provider: " + e.getMessage());
        }
    }

    HTTPResponse send(HTTPRequest request) {
        return send(request, tls);
    }

    private static HTTPResponse send(HTTPRequest request, SSLContext tls) {
        URI uri = requireSecure(request.getURI());
        HttpRequest.Builder builder = HttpRequest.newBuilder(uri)
                .method(
                        request.getMethod().name(),
                        request.getBody() == null
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(request.getBody()));
        request.getHeaderMap().forEach((name, values) -> values.forEach(value -> builder.header(name, value)));
        HttpClient client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(tls)
                .build();
        try {
            HttpResponse<String> received = client.sendAsync(
                            builder.build(),
                            HttpResponse.BodyHandlers.limiting(
                                    HttpResponse.BodyHandlers.ofString(), MAX_RESPONSE_BYTES))
                    .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            HTTPResponse response = new HTTPResponse(received.statusCode());
            received.headers().firstValue("Content-Type").ifPresent(type -> response.setHeader("Content-Type", type));
            response.setBody(received.body());
            return response;
        } catch (ExecutionException e) {
            throw unavailable(
                    switch (Objects.requireNonNull(e.getCause())) {
                        case ConnectException _ -> "cannot connect to " + uri.getAuthority();
                        case SSLHandshakeException _ -> "cannot verify the TLS certificate of " + uri.getAuthority();
                        case Throwable other -> "cannot read " + uri + ": " + other.getMessage();
                    });
        } catch (TimeoutException e) {
            throw unavailable(uri + " did not respond within " + TIMEOUT.toSeconds() + " seconds");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unavailable("the server is stopping");
        } finally {
            client.shutdownNow();
        }
    }

    private static String get(URI uri, SSLContext tls) {
        HTTPResponse response = send(new HTTPRequest(HTTPRequest.Method.GET, requireSecure(uri)), tls);
        if (!response.indicatesSuccess()) {
            throw unavailable(uri + " responded with status " + response.getStatusCode());
        }
        return response.getBody();
    }

    private static URI requireSecure(@Nullable URI endpoint) {
        if (endpoint == null || !ProviderSettings.isSecure(endpoint.toString())) {
            throw unavailable("an endpoint of the provider is missing or does not use https");
        }
        return endpoint;
    }

    static ProblemException unavailable(String cause) {
        return new ProblemException(Problem.of(ErrorCode.SSO_UNAVAILABLE, cause));
    }
}
