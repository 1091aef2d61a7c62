package dev.vt.control.iam.sso;

import dev.vt.control.iam.session.Authenticators;
import dev.vt.control.iam.session.Passwords;
import java.util.Optional;

/** Reports how users can sign in. Thread-safe. */
public record SignInMethods(SsoIdentities identities, Passwords passwords, Authenticators authenticators) {

    public UserMethods of(String userId, boolean operator) {
        Optional<SsoIdentity> identity = identities.ofUser(userId);
        boolean password = (identity.isEmpty() || operator) && passwords.isSet(userId);
        boolean code = authenticators.required(userId);
        return new UserMethods(
                password,
                identity.map(SsoIdentity::provider).orElse(null),
                identity.map(linked -> linked.secondFactor() && (code || !password))
                        .orElse(code));
    }
}
