package dev.vt.control.iam.session;

import dev.vt.control.framework.http.Call;

/**
 * The origin of a sign-in request, for throttling and the audit log.
 *
 * @param address the IP address, without a port
 */
public record Client(String address, String userAgent) {
    public static Client of(Call call) {
        return new Client(call.remoteAddress(), call.header("user-agent").orElse(""));
    }
}
