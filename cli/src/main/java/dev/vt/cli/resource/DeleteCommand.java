package dev.vt.cli.resource;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The generic {@code delete} command. It asks the user to type the resource's name unless {@code --yes} is given. */
@Command(name = "delete", description = "Delete a resource")
@SuppressWarnings("NullAway.Init")
public final class DeleteCommand extends VtCommand {
    private final ResourceType type;

    @Parameters(paramLabel = "ID", description = "Name or ID")
    private String id;

    public DeleteCommand(ResourceType type) {
        this.type = type;
    }

    @Override
    public Optional<String> summary() {
        return Optional.of("Delete " + type.withArticle());
    }

    @Override
    protected int run(Session session) {
        Doc item = DescribeCommand.find(session, type, id);
        String name = item.str("name").isEmpty() ? id : item.str("name");
        Confirm.byTyping(session, name, "delete " + type.words() + " " + name);
        String path = type.itemBase().apply(session.target()) + "/" + item.str("id");
        Doc response = session.change("DELETE", path, null, "deleting " + type.words() + " " + name);
        new Receipt(
                        "deleted " + type.words() + " " + name,
                        session.target().label(),
                        response,
                        session.idempotencyKey(),
                        List.of(new Receipt.Next("list", type.command() + " list")))
                .print(session);
        return 0;
    }
}
