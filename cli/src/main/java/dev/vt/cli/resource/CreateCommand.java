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

/** The generic {@code create} command, for resources that need little more than a name. A subclass adds flags. */
@Command
@SuppressWarnings("NullAway.Init")
public class CreateCommand extends VtCommand {
    private final ResourceType type;

    @Parameters(paramLabel = "NAME", description = "Up to 32 characters from a-z, 0-9 and -, starting with a letter")
    private String name;

    public CreateCommand(ResourceType type) {
        this.type = type;
    }

    /** Creates a resource that has a description. */
    @Command
    public static class Described extends CreateCommand {
        @Option(names = "--description", paramLabel = "TEXT", description = "Description")
        private @Nullable String description;

        public Described(ResourceType type) {
            super(type);
        }

        @Override
        protected void addFields(Session session, Map<String, Object> body) {
            if (description != null) {
                body.put("description", description);
            }
        }
    }

    /** Adds the subclass's fields to the request body. */
    protected void addFields(Session session, Map<String, Object> body) {}

    @Override
    public Optional<String> summary() {
        return Optional.of("Create " + type.withArticle());
    }

    @Override
    protected final int run(Session session) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("name", name);
        addFields(session, body);
        String collection = type.collection().apply(session.target());
        Doc response = session.change("POST", collection, body, "creating " + type.singular() + " " + name);
        new Receipt(
                        "created " + type.singular() + " " + name,
                        session.target().label(),
                        response,
                        session.idempotencyKey(),
                        List.of(new Receipt.Next(
                                "describe", type.command() + " describe " + response.str("resource.id"))))
                .print(session);
        return 0;
    }
}
