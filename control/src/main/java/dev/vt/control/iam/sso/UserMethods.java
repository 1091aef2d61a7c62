package dev.vt.control.iam.sso;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import org.jspecify.annotations.Nullable;

/**
 * The ways in which one user can sign in.
 *
 * @param secondFactor whether each of them has one
 */
@Ref("SignInMethods")
public record UserMethods(
        boolean password,

        @Doc("The name of the linked identity provider.") @Nullable
        String provider,

        boolean secondFactor) {}
