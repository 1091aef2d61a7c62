package dev.vt.cli.client;

import dev.vt.cli.command.CommandProvider;
import dev.vt.cli.command.CommandRegistry;
import dev.vt.cli.command.HelpGroup;

/** Registers {@code vt version}, {@code vt completion} and {@code vt api}. */
public final class ClientCli implements CommandProvider {
    @Override
    public void register(CommandRegistry commands) {
        commands.in(HelpGroup.CLIENT).add("version", VersionCommand::new);
        commands.in(HelpGroup.CLIENT)
                .add("completion", CompletionCommand::new)
                .example("For bash, add to ~/.bashrc", "eval \"$(vt completion bash)\"")
                .example("For zsh, add to ~/.zshrc after compinit", "eval \"$(vt completion zsh)\"")
                .example("For fish, run once", "vt completion fish > ~/.config/fish/completions/vt.fish");
        commands.in(HelpGroup.CLIENT)
                .add("api", ApiCommand::new)
                .example("List orgs", "vt api GET /v1/orgs")
                .example("Send a request body", "vt api POST /v1/orgs --data '{\"name\": \"acme\"}'");
    }
}
