package dev.vt.cli.billing;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;

/** What a billing command applies to. */
record Account(String path, String label) {
    static final Account CLUSTER = new Account("/v1/billing", "all orgs");

    record Named(String id, String name) {}

    /** Only the flag selects a project. A default from the context or from {@code vt.toml} would hide charges. */
    static Account of(Session session) {
        if (session.globals().app != null || session.globals().env != null) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    "statements and budgets belong to an org or a project",
                    "remove --app and --env"));
        }
        String org = session.target().orgPath();
        if (session.globals().project == null) {
            return new Account(
                    org, "org " + session.target().org().as(Named.class).name());
        }
        Named project = session.target().project().as(Named.class);
        return new Account(org + "/projects/" + project.id(), "project " + project.name());
    }
}
