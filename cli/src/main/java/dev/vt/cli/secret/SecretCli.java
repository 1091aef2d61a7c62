package dev.vt.cli.secret;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.CommandSet;
import dev.vt.cli.command.HelpGroup;

/** Registers {@code vt secrets}. */
public final class SecretCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.DEPLOY)
                .addParent("secrets", "Manage the secrets of an environment", SecretCli::addSecretsCommands);
    }

    private static void addSecretsCommands(CommandSet secrets) {
        secrets.add("set", SecretsCommands.SetValues::new)
                .example("Prompt for a value", "vt secrets set DATABASE_URL --env prod")
                .example("Read a value from a file", "vt secrets set TLS_KEY=@key.pem --env prod")
                .example("Read a value from stdin", "printf %s \"$TOKEN\" | vt secrets set API_TOKEN=- --env prod");
        secrets.add("unset", SecretsCommands.Unset::new)
                .example("Remove a secret", "vt secrets unset API_TOKEN --env prod");
        secrets.add("import", SecretsImportCommand::new)
                .example("Add the variables of a .env file", "vt secrets import .env --merge --env prod");
        secrets.add("list", SecretsCommands.ListNames::new);
        secrets.add("versions", SecretsCommands.Versions::new);
        secrets.add("status", SecretsCommands.Status::new);
        secrets.add("confirm", SecretsCommands.ConfirmNone::new)
                .example("Allow deploys without secrets", "vt secrets confirm --none --env prod");
        secrets.add("rollback", SecretsCommands.Rollback::new);
        secrets.add("rotate", SecretsCommands.Rotate::new)
                .example(
                        "Replace a secret with 32 random bytes",
                        "vt secrets rotate SESSION_KEY --generate 32 --env prod");
        secrets.add("preview", SecretsCommands.Preview::new);
        secrets.add("diff", SecretsCommands.Diff::new)
                .example("Compare production with staging", "vt secrets diff --env prod --with staging");
        secrets.add("validate", SecretsCommands.Validate::new);
        secrets.add("render", SecretsCommands.Render::new);
    }
}
