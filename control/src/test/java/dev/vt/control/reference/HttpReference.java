package dev.vt.control.reference;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Lists the operations of the OpenAPI fragments, with the access rules that {@code PermissionsMatrixTest} recorded. */
final class HttpReference {
    private static final String ACCESS = "control/src/test/resources/golden/access.txt";
    private static final String INTRODUCTION = """
            Every server serves this API on its API port, 8440 by default. `GET /v1/openapi.json` returns the complete OpenAPI 3.1
            document, with all parameters and response schemas. `vt api GET /v1/cluster` sends a request with your current sign-in.

            | Topic | Rule |
            | --- | --- |
            | Authentication | Send `Authorization: Bearer TOKEN`, with a token from `vt auth tokens create`. |
            | Lists | A page has `items` and `next_cursor`. Pass that as `cursor` until it is null. |
            | Changes | The response has the `resource` and a `receipt`. `PATCH` takes a JSON merge patch. |
            | Safe retries | Creations and actions need a random `Idempotency-Key`. Reuse it when you retry. |
            | Conditional updates | Send `If-Match: "RESOURCE_VERSION"`, including the quotes. |
            | Read your writes | Pass the `Vt-Event-Id` of a response as `Vt-Min-Event-Id`, to any server. |
            | Failover | In Raft mode, `Vt-Servers` in the response to an authenticated GET has the URLs of all servers, separated by commas. |
            | Errors | See [Errors](errors.md). An id that you may not see gives the same 404 as an unknown one. |

            Access names the kind of caller and the scope that its token needs. A `member` belongs to the org in the path. Required body fields are bold.
            """;

    private HttpReference() {}

    static String markdown() throws IOException {
        Map<String, String> access = new HashMap<>();
        for (String line : Files.readAllLines(Page.ROOT.resolve(ACCESS))) {
            List<String> columns = List.of(line.split(" {2}", 3));
            access.put(columns.getFirst(), columns.getLast());
        }
        Map<String, JsonNode> paths = new LinkedHashMap<>();
        Map<String, JsonNode> schemas = new HashMap<>();
        for (Path file : Page.files("api/openapi")) {
            JsonNode fragment =
                    Json.toTree(new Load(LoadSettings.builder().build()).loadFromString(Files.readString(file)));
            if (!fragment.path("paths").isEmpty()) {
                paths.put(file.getFileName().toString(), fragment.path("paths"));
            }
            fragment.at("/components/schemas")
                    .properties()
                    .forEach(schema -> schemas.put("#/components/schemas/" + schema.getKey(), schema.getValue()));
        }
        Page page = new Page("HTTP API", "api/openapi and golden/access.txt", INTRODUCTION);
        paths.forEach((file, fragment) -> {
            page.section(
                    file.replace(".yaml", "").replace('_', ' '),
                    "Schemas: [%s](../../api/openapi/%1$s).".formatted(file),
                    "Request",
                    "Operation",
                    "Description",
                    "Access",
                    "Body fields");
            for (Map.Entry<String, JsonNode> path : fragment.properties()) {
                for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
                    JsonNode operation = method.getValue();
                    String id = operation.path("operationId").asText();
                    page.row(
                            Page.code(method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey()),
                            Page.code(id),
                            operation.path("summary").asText(),
                            access.getOrDefault(id, ""),
                            bodyFields(operation, schemas));
                }
            }
        });
        return page.markdown();
    }

    private static String bodyFields(JsonNode operation, Map<String, JsonNode> schemas) {
        return operation
                .at("/requestBody/content")
                .valueStream()
                .limit(1)
                .map(content -> schemas.getOrDefault(content.at("/schema/$ref").asText(), content.path("schema")))
                .flatMap(schema -> schema.path("properties")
                        .propertyStream()
                        .map(Map.Entry::getKey)
                        .map(name -> isRequired(schema, name) ? "**" + Page.code(name) + "**" : Page.code(name)))
                .collect(Collectors.joining(", "));
    }

    private static boolean isRequired(JsonNode schema, String name) {
        return schema.path("required")
                .valueStream()
                .anyMatch(field -> field.asText().equals(name));
    }
}
