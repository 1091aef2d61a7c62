package dev.vt.control.framework.http;

/**
 * The requirements of an endpoint beyond its {@link Access}.
 *
 * @param action the name under which calls are audited; empty if they are not
 * @param stepUp a console session must have confirmed its password in the last ten minutes
 * @param ownerOnly the admin role is not enough
 * @param ifMatch the {@code If-Match} header is required
 */
public record Safeguards(String action, boolean stepUp, boolean ownerOnly, boolean ifMatch) {
    static final Safeguards NONE = new Safeguards("", false, false, false);

    public boolean audited() {
        return !action.isEmpty();
    }
}
