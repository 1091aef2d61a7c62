package dev.vt.cli;

/** Golden cases for the link to the web console. */
final class ConsoleGoldens extends GoldenCases {
    static final String CODE = "vt_link_once";

    static void signInLink(StubApi api) {
        api.on("POST /v1/auth/links", 201, "{\"code\":\"" + CODE + "\",\"expires_at\":\"2030-01-02T03:14:05Z\"}");
    }

    @Override
    void define() {
        both("dashboard", "dashboard", ConsoleGoldens::signInLink);
    }
}
