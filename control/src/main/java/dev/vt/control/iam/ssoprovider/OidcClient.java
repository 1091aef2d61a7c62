package dev.vt.control.iam.ssoprovider;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWT;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import dev.vt.control.iam.auth.Hmac;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Runs the authorization code flow with PKCE, and the refresh grant. Thread-safe.
 *
 * <p>The state, nonce and code verifier are derived from one flow secret that only the browser stores. Methods throw
 * {@code sso_failed} if the provider refuses the user, and {@code sso_unavailable} if its answer is unknown.
 */
public final class OidcClient {
    private final SsoProvider provider;
    private final ProviderConnection connection;
    private final ClientAuthentication client;

    OidcClient(SsoProvider provider, OidcSecret clientSecret, ProviderConnection connection) {
        this.provider = provider;
        this.connection = connection;
        ClientID id = new ClientID(provider.settings().clientId());
        Secret secret = new Secret(clientSecret.value());
        List<ClientAuthenticationMethod> methods = connection.metadata().getTokenEndpointAuthMethods();
        this.client = methods == null || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)
                ? new ClientSecretBasic(id, secret)
                : new ClientSecretPost(id, secret);
    }

    /** @param reauthenticate whether the provider must ask for credentials even if the user has a session there */
    public URI authorizationUrl(String flow, boolean reauthenticate) {
        AuthenticationRequest.Builder request = new AuthenticationRequest.Builder(
                        ResponseType.CODE,
                        Scope.parse(provider.settings().scopes()),
                        client.getClientID(),
                        URI.create(provider.redirectUri()))
                .endpointURI(connection.metadata().getAuthorizationEndpointURI())
                .state(new State(state(flow)))
                .nonce(nonce(flow))
                .codeChallenge(verifier(flow), CodeChallengeMethod.S256);
        return (reauthenticate ? request.maxAge(0) : request).build().toURI();
    }

    public String state(String flow) {
        return derive(flow, "state");
    }

    public Assertion redeem(String flow, String code) {
        OIDCTokens tokens = tokens(new AuthorizationCodeGrant(
                new AuthorizationCode(code), URI.create(provider.redirectUri()), verifier(flow)));
        if (tokens.getIDToken() == null || tokens.getRefreshToken() == null) {
            throw failed(
                    "the provider did not issue both an ID token and a refresh token",
                    "allow the scopes openid and offline_access for the client at the provider");
        }
        Map<String, Object> claims = validate(tokens.getIDToken(), nonce(flow), ErrorCode.SSO_FAILED);
        return assertion(claims, tokens, new OidcSecret(tokens.getRefreshToken().getValue()));
    }

    /** Asks whether the user may still sign in. The result has the next refresh token if the provider rotates them. */
    public Assertion refresh(String subject, OidcSecret refreshToken) {
        OIDCTokens tokens = tokens(new RefreshTokenGrant(new RefreshToken(refreshToken.value())));
        // A wrong clock or a key rotation makes a token invalid without being a refusal of the user.
        Map<String, Object> claims = tokens.getIDToken() == null
                ? Map.of("sub", subject)
                : validate(tokens.getIDToken(), null, ErrorCode.SSO_UNAVAILABLE);
        requireSubject(claims, subject);
        RefreshToken next = tokens.getRefreshToken();
        return assertion(claims, tokens, next == null ? refreshToken : new OidcSecret(next.getValue()));
    }

    /** Some providers send the groups and the email address only from the UserInfo endpoint. */
    private Assertion assertion(Map<String, Object> idClaims, OIDCTokens tokens, OidcSecret refreshToken) {
        Map<String, Object> claims = new HashMap<>();
        URI endpoint = connection.metadata().getUserInfoEndpointURI();
        if (endpoint != null
                && !(idClaims.containsKey(provider.settings().groupsClaim()) && idClaims.containsKey("email"))) {
            claims.putAll(userInfo(endpoint, tokens));
            requireSubject(claims, String.valueOf(idClaims.get("sub")));
        }
        claims.putAll(idClaims);
        return Assertion.of(claims, provider.settings(), refreshToken);
    }

    private Map<String, Object> userInfo(URI endpoint, OIDCTokens tokens) {
        HTTPResponse response = connection.send(new UserInfoRequest(endpoint, tokens.getAccessToken()).toHTTPRequest());
        if (!response.indicatesSuccess()) {
            throw ProviderConnection.unavailable(endpoint + " responded with status " + response.getStatusCode());
        }
        try {
            return JSONObjectUtils.parse(response.getBody());
        } catch (java.text.ParseException e) {
            throw ProviderConnection.unavailable(endpoint + " did not respond with JSON");
        }
    }

    private OIDCTokens tokens(AuthorizationGrant grant) {
        URI endpoint = connection.metadata().getTokenEndpointURI();
        HTTPResponse response = connection.send(
                new TokenRequest.Builder(endpoint, client, grant).build().toHTTPRequest());
        if (!response.indicatesSuccess()) {
            throw tokenError(response);
        }
        try {
            return OIDCTokenResponse.parse(response).getOIDCTokens();
        } catch (ParseException e) {
            // The parser's message can quote a token.
            throw ProviderConnection.unavailable(endpoint + " sent a malformed token response");
        }
    }

    private ProblemException tokenError(HTTPResponse response) {
        ErrorObject error = ErrorObject.parse(response);
        String cause = Objects.requireNonNullElse(error.getCode(), "status " + response.getStatusCode())
                + (error.getDescription() == null ? "" : " (" + error.getDescription() + ")");
        return OAuth2Error.INVALID_GRANT.equals(error) || OAuth2Error.ACCESS_DENIED.equals(error)
                ? failed(provider.name() + " refused the sign-in: " + cause, "sign in again")
                : ProviderConnection.unavailable("the token request to " + provider.name() + " failed: " + cause);
    }

    private Map<String, Object> validate(JWT idToken, @Nullable Nonce nonce, ErrorCode otherwise) {
        IDTokenValidator validator = new IDTokenValidator(
                connection.metadata().getIssuer(),
                client.getClientID(),
                new JWSVerificationKeySelector<>(
                        JWSAlgorithm.Family.SIGNATURE, new ImmutableJWKSet<>(connection.keys())),
                null);
        try {
            return validator.validate(idToken, nonce).toJWTClaimsSet().getClaims();
        } catch (BadJOSEException | JOSEException | ParseException e) {
            throw new ProblemException(
                    Problem.of(otherwise, "the provider's ID token is not valid: " + e.getMessage()));
        }
    }

    private static void requireSubject(Map<String, Object> claims, String subject) {
        if (!subject.equals(claims.get("sub"))) {
            throw failed("the provider responded for another user", "sign in again");
        }
    }

    private Nonce nonce(String flow) {
        return new Nonce(derive(flow, "nonce"));
    }

    private CodeVerifier verifier(String flow) {
        return new CodeVerifier(derive(flow, "verifier"));
    }

    private String derive(String flow, String purpose) {
        return HexFormat.of()
                .formatHex(Hmac.sha256(flow.getBytes(StandardCharsets.UTF_8), purpose + " " + provider.id()));
    }

    public static ProblemException failed(String cause, String fix) {
        return new ProblemException(Problem.of(ErrorCode.SSO_FAILED, cause).withHint(fix));
    }
}
