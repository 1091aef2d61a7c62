package dev.vt.control.framework.http;

/** The access rule of an endpoint: who may call it. */
public sealed interface Access {
    /** Public: no token is required, and one that is sent is ignored. */
    record Anonymous() implements Access {}

    /**
     * Any valid token that has the scope, if the scope is not empty. The handler limits the result to the caller's own
     * resources.
     */
    record AnyToken(String scope) implements Access {}

    /** A user with a console session. Bearer tokens are not accepted. */
    record Session() implements Access {}

    /** A member of the path's {@code org_id} whose role and token have the scope. */
    record InOrg(String scope) implements Access {}

    /** An operator whose token has the scope. */
    record Operator(String scope) implements Access {}

    static Access anonymous() {
        return new Anonymous();
    }

    static Access anyToken() {
        return new AnyToken("");
    }

    static Access anyTokenWith(String scope) {
        return new AnyToken(scope);
    }

    static Access session() {
        return new Session();
    }

    static Access org(String scope) {
        return new InOrg(scope);
    }

    static Access operator(String scope) {
        return new Operator(scope);
    }
}
