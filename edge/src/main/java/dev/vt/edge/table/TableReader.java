package dev.vt.edge.table;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import dev.vt.api.edge.EdgeTable;
import dev.vt.api.edge.EdgeTableChange;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Parses tables and table changes from servers. Unknown fields are ignored, because a server may be newer than this
 * edge.
 */
public final class TableReader {
    private static final ObjectReader ROUTE = reader(EdgeTable.Route.class);
    private static final ObjectReader SETTINGS = reader(EdgeTable.Settings.class);
    private static final ObjectReader CHANGE = reader(EdgeTableChange.class);

    private TableReader() {}

    private static ObjectReader reader(Class<?> type) {
        return Json.MAPPER
                .readerFor(type)
                .without(
                        DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                        DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    }

    /** @throws InvalidTableException if the input is not a table; {@link TableCompiler} validates the routes */
    public static EdgeTable table(InputStream json) {
        String cluster = "";
        long revision = -1;
        EdgeTable.Settings settings = null;
        Boolean withdrawn = null;
        Boolean draining = null;
        String region = null;
        List<EdgeTable.Route> routes = List.of();
        try (JsonParser parser = Json.MAPPER.createParser(json)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw new InvalidTableException("not an edge table");
            }
            for (String field = parser.nextFieldName(); field != null; field = parser.nextFieldName()) {
                parser.nextToken();
                switch (field) {
                    case "cluster_id" -> cluster = parser.getValueAsString("");
                    case "revision" -> revision = parser.getLongValue();
                    case "settings" -> settings = SETTINGS.readValue(parser);
                    case "withdrawn" -> withdrawn = parser.getValueAsBoolean(false);
                    case "draining" -> draining = parser.getValueAsBoolean(false);
                    case "region" -> region = parser.getValueAsString();
                    case "routes" -> routes = routes(parser);
                    default -> parser.skipChildren();
                }
            }
            if (revision < 0 || parser.currentToken() != JsonToken.END_OBJECT || parser.nextToken() != null) {
                throw new InvalidTableException("not an edge table");
            }
        } catch (IOException e) {
            throw new InvalidTableException("not an edge table", e);
        }
        return new EdgeTable(cluster, revision, settings, withdrawn, draining, routes, region);
    }

    /** Parses routes one by one with pauses: there may be thousands, and parsing competes with connections for CPU. */
    private static List<EdgeTable.Route> routes(JsonParser parser) throws IOException {
        require(parser.currentToken() == JsonToken.START_ARRAY);
        List<EdgeTable.Route> routes = new ArrayList<>();
        CpuPacer pacer = new CpuPacer();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            require(parser.currentToken() == JsonToken.START_OBJECT);
            routes.add(ROUTE.readValue(parser));
            pacer.step();
        }
        // Servers should send them sorted; computing and applying changes depends on this order.
        routes.sort(Comparator.comparing(EdgeTable.Route::routeId));
        return routes;
    }

    private static void require(boolean holds) {
        if (!holds) {
            throw new InvalidTableException("routes must be a list of objects");
        }
    }

    /** @throws InvalidTableException if the input is not a table change */
    public static EdgeTableChange change(InputStream json) {
        try {
            return CHANGE.readValue(json);
        } catch (IOException e) {
            throw new InvalidTableException("not a change of an edge table", e);
        }
    }
}
