package dev.vt.control.iam.devicelogin;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/** Renders the device approval pages as plain HTML without scripts. All untrusted text is escaped. */
final class ApprovalHtml {
    /** Matches the console's sign-in page; the colors are those of {@code console/src/styles/tokens.css}. */
    static final String STYLE = """
            :root { color-scheme: light dark; --line: light-dark(#e5e5ea, #26282e); --muted: light-dark(#5f626e, #9b9faa); }
            * { box-sizing: border-box; }
            body { margin: 0; padding: 14vh 16px 32px; font: 14px/1.5 Inter, system-ui, sans-serif;
              background: light-dark(#fcfcfd, #101114); color: light-dark(#1a1b21, #e9eaee); }
            main { max-width: 400px; margin: auto; padding: 28px; border: 1px solid var(--line); border-radius: 10px;
              background: light-dark(#fff, #17181c); }
            h1 { margin: 0; font-size: 21px; font-weight: 600; letter-spacing: -.02em; }
            p, dt { color: var(--muted); }
            p { margin: 8px 0; }
            a { color: light-dark(#4a42d6, #a3a0ff); }
            dd { margin: 0 0 10px; overflow-wrap: anywhere; }
            label { display: block; margin: 16px 0; font-weight: 500; }
            input, button { min-height: 36px; padding: 4px 12px; border: 1px solid light-dark(#8f919c, #666a76);
              border-radius: 6px; background: none; color: inherit; font: inherit; }
            input { display: block; width: 100%; margin-top: 5px; }
            button { width: 100%; margin-top: 8px; font-weight: 500; cursor: pointer; }
            button:first-of-type { border: 0; background: #5048e5; color: #fff; }
            :focus-visible { outline: 2px solid light-dark(#4a42d6, #a3a0ff); outline-offset: 1px; }
            .code { padding: 10px; border-radius: 6px; background: light-dark(#f6f6f8, #0c0d0f); color: inherit;
              font: 22px ui-monospace, monospace; letter-spacing: .1em; text-align: center; }
            p.code { margin: 16px 0; }
            .problem { padding: 10px 12px; border: 1px solid; border-radius: 6px; color: light-dark(#b9232c, #ff8b8b); }
            """;

    private ApprovalHtml() {}

    /** @param providers the names of the identity providers, whose sign-in runs in the console */
    static String signIn(String code, String problem, List<String> providers) {
        String links = providers.stream()
                .map(name -> "<p><a href=\"/sso/%1$s?device=%2$s\">Sign in with %1$s</a></p>"
                        .formatted(escape(name), URLEncoder.encode(code, StandardCharsets.UTF_8)))
                .collect(Collectors.joining());
        return page("Sign in", problem(problem) + """
                <p>Sign in to review the request from the application that shows this code.</p>
                %s<form method="post" action="/device/sign-in">
                <input type="hidden" name="code" value="%s">
                <label>Email address <input name="email" type="email" autocomplete="username" required></label>
                <label>Password <input name="password" type="password" autocomplete="current-password" required></label>
                <label>Authenticator code, if you use one <input name="totp" inputmode="numeric" autocomplete="one-time-code"></label>
                <button>Sign in</button>
                </form>""".formatted(links, escape(code)));
    }

    static String askCode(String who, String problem) {
        return page("Enter the device code", problem(problem) + """
                <p>Signed in as %s.</p>
                <form method="get" action="/device">
                <label>Code shown by the application <input name="code" class="code" autocomplete="off" required></label>
                <button>Continue</button>
                </form>""".formatted(escape(who)));
    }

    static String confirm(DeviceGrant grant, String who, String csrf) {
        return page("Authorize this device?", """
                <p>Signed in as %s. Check that this code matches the one shown by the application.</p>
                <p class="code">%s</p>
                <dl>
                <dt>Application</dt><dd>%s</dd>
                <dt>IP address</dt><dd>%s</dd>
                <dt>Requested permissions</dt><dd>%s</dd>
                </dl>
                <form method="post" action="/device/decide">
                <input type="hidden" name="code" value="%s">
                <input type="hidden" name="csrf_token" value="%s">
                <button name="decision" value="approve">Authorize</button>
                <button name="decision" value="deny">Deny</button>
                </form>""".formatted(
                        escape(who),
                        escape(grant.userCode()),
                        escape(grant.clientName()),
                        escape(grant.address()),
                        scopes(grant.scopes()),
                        escape(grant.userCode()),
                        escape(csrf)));
    }

    static String done(boolean approved) {
        return page(
                approved ? "Device authorized" : "Request denied",
                "<p>You can close this page and return to the application.</p>");
    }

    static String refused(String problem) {
        return page("Request failed", problem(problem) + "<p><a href=\"/device\">Try again</a></p>");
    }

    private static String scopes(List<String> scopes) {
        return scopes.equals(DeviceFlow.allScopes())
                ? "all of your permissions"
                : scopes.stream().map(ApprovalHtml::escape).collect(Collectors.joining(", "));
    }

    private static String problem(String text) {
        return text.isEmpty() ? "" : "<p class=\"problem\" role=\"alert\">" + escape(text) + "</p>";
    }

    private static String page(String title, String body) {
        return """
                <!doctype html>
                <html lang="en"><head><meta charset="utf-8">
                <meta name="viewport" content="width=device-width">
                <title>%s - vt</title>
                <link rel="stylesheet" href="/device/style.css">
                </head><body><main>
                <h1>%s</h1>
                %s
                </main></body></html>
                """.formatted(title, title, body);
    }

    /** Escapes text for use in HTML content and in double-quoted attribute values. */
    static String escape(String text) {
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '&' -> out.append("&amp;");
                case '<' -> out.append("&lt;");
                case '>' -> out.append("&gt;");
                case '"' -> out.append("&quot;");
                case '\'' -> out.append("&#39;");
                default -> out.append(c);
            }
        }
        return out.toString();
    }
}
