package dev.vt.cli.site.tools;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import dev.vt.cli.site.SiteEnvRef;
import dev.vt.cli.site.job.JobWait;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code vt sites keys}. */
final class KeyCommands {
    private KeyCommands() {}

    @Command(name = "add", description = "Allow a public key to use SSH and SFTP as the environment's user")
    @SuppressWarnings("NullAway.Init")
    static final class Add extends EnvCommand {
        @Parameters(
                index = "1",
                paramLabel = "FILE",
                description = "The public key, such as ~/.ssh/id_ed25519.pub, or - for stdin")
        private String file;

        @Mixin
        private JobWait wait;

        @Override
        protected int run(Session session) {
            String key;
            try (InputStream in = file.equals("-")
                    ? session.shell().in()
                    : Files.newInputStream(session.shell().workingDirectory().resolve(file))) {
                key = PublicKeyFile.parse(in.readNBytes(PublicKeyFile.MAX_BYTES));
            } catch (IOException e) {
                throw usage("cannot read " + file + "; check that it exists and is readable");
            }
            SiteEnvRef env = env(session);
            String activity = "adding an SSH key to " + env.label();
            Doc response = session.change("POST", env.path() + "/ssh-keys", Map.of("public_key", key), activity);
            return wait.finish(
                    session,
                    response,
                    activity,
                    "added the SSH key to " + env.label(),
                    new Receipt.Next("connect", "vt sites credentials " + env.label()));
        }
    }

    @Command(name = "list", description = "List the keys that may use SSH and SFTP")
    static final class ListKeys extends EnvCommand {
        @Override
        protected int run(Session session) {
            SiteEnvRef env = env(session);
            List<Doc> keys = session.api()
                    .get(env.path() + "/ssh-keys", "listing the SSH keys of " + env.label())
                    .list("items");
            if (session.globals().isIds()) {
                keys.forEach(key -> session.out().println(key.str("fingerprint")));
                return 0;
            }
            Table table = new Table("FINGERPRINT", "TYPE", "COMMENT");
            keys.forEach(key -> table.row(key.str("fingerprint"), key.str("type"), key.str("comment")));
            session.printList("site_ssh_keys", keys, () -> table.print(session.out(), Integer.MAX_VALUE));
            return 0;
        }
    }

    @Command(name = "remove", description = "Remove a key; sessions that are already open continue")
    @SuppressWarnings("NullAway.Init")
    static final class Remove extends EnvCommand {
        @Parameters(index = "1", paramLabel = "KEY", description = "The fingerprint or the comment of the key")
        private String key;

        @Mixin
        private JobWait wait;

        @Override
        protected int run(Session session) {
            SiteEnvRef env = env(session);
            String activity = "removing an SSH key from " + env.label();
            return wait.finish(
                    session,
                    session.change("POST", env.path() + "/ssh-keys/remove", Map.of("key", key), activity),
                    activity,
                    "removed the SSH key from " + env.label());
        }
    }
}
