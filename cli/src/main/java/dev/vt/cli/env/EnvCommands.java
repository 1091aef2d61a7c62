package dev.vt.cli.env;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.Units;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.resource.CreateCommand;
import dev.vt.cli.resource.UpdateCommand;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt envs}: creates, updates and protects environments. */
final class EnvCommands {
    private EnvCommands() {}

    @Command
    static final class Create extends CreateCommand {
        @Option(
                names = "--protected",
                description = "Require confirmation for changes, and additional permissions for some")
        private boolean isProtected;

        Create() {
            super(EnvCli.ENV);
        }

        @Override
        protected void addFields(Session session, Map<String, Object> body) {
            body.put("protected", isProtected);
        }
    }

    @Command
    static final class Update extends UpdateCommand {
        @Option(
                names = "--log-days",
                converter = Units.Days.class,
                paramLabel = "DAYS",
                description = "Days for which nodes retain logs, 1 to 30")
        private @Nullable Integer logDays;

        @Option(
                names = "--log-redaction",
                paramLabel = "BOOLEAN",
                arity = "0..1",
                description = "Redact secret values in logs: true or false")
        private @Nullable Boolean logRedaction;

        Update() {
            super(EnvCli.ENV);
        }

        @Override
        protected void addFields(Map<String, @Nullable Object> body) {
            if (logDays != null) {
                body.put("log_days", logDays);
            }
            if (logRedaction != null) {
                body.put("log_redaction", logRedaction);
            }
        }
    }

    /** Enables or disables protection. */
    @Command
    @SuppressWarnings("NullAway.Init")
    static final class Protect extends VtCommand {
        private final boolean value;

        @Parameters(paramLabel = "ENV", description = "Environment name or ID")
        private String id;

        Protect(boolean value) {
            this.value = value;
        }

        @Override
        protected int run(Session session) {
            return UpdateCommand.patch(
                    session, EnvCli.ENV, id, Map.of("protected", value), (value ? "protected " : "unprotected ") + id);
        }
    }
}
