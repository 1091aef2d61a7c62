package dev.vt.cli.resource;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The generic {@code update} command, which renames a resource. A subclass adds flags. */
@Command
@SuppressWarnings("NullAway.Init")
public class UpdateCommand extends VtCommand {
    private final ResourceType type;

    @Parameters(paramLabel = "ID", description = "Name or ID")
    private String id;

    @Option(names = "--name", paramLabel = "NAME", description = "New name")
    private @Nullable String name;

    public UpdateCommand(ResourceType type) {
        this.type = type;
    }

    /** Updates a resource that has a description. */
    @Command
    public static final class Described extends UpdateCommand {
        @Option(names = "--description", paramLabel = "TEXT", description = "New description")
        private @Nullable String description;

        public Described(ResourceType type) {
            super(type);
        }

        @Override
        protected void addFields(Map<String, @Nullable Object> body) {
            if (description != null) {
                body.put("description", description);
            }
        }
    }

    /** Adds the subclass's fields to the request body. */
    protected void addFields(Map<String, @Nullable Object> body) {}

    @Override
    public Optional<String> summary() {
        return Optional.of("Rename or change " + type.withArticle());
    }

    @Override
    protected final int run(Session session) {
        Map<String, @Nullable Object> body = new LinkedHashMap<>();
        if (name != null) {
            body.put("name", name);
        }
        addFields(body);
        if (body.isEmpty()) {
            throw usage("nothing to change: specify a flag such as --name");
        }
        return patch(session, type, id, body, "updated " + type.singular() + " " + (name == null ? id : name));
    }

    /** Sends a PATCH request for the resource with this name or ID, and prints the receipt. */
    public static int patch(Session session, ResourceType type, String id, Map<String, ?> body, String sentence) {
        Doc item = DescribeCommand.find(session, type, id);
        Doc response = session.change(
                "PATCH",
                type.itemBase().apply(session.target()) + "/" + item.str("id"),
                body,
                "changing " + type.singular() + " " + id);
        new Receipt(
                        sentence,
                        session.target().label(),
                        response,
                        session.idempotencyKey(),
                        List.of(new Receipt.Next("describe", type.command() + " describe " + item.str("id"))))
                .print(session);
        return 0;
    }
}
