package dev.vt.eventlog.apply;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.eventlog.AppendResult;
import dev.vt.kernel.CanonicalJson;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.util.Map;

/** The stored form of an append result, which is returned again if the batch is repeated. */
final class AnswerJson {
    private static final ObjectReader FACTS = Json.MAPPER
            .readerFor(new TypeReference<Map<String, Object>>() {})
            .with(DeserializationFeature.USE_LONG_FOR_INTS);

    private AnswerJson() {}

    static String write(AppendResult result) {
        ObjectNode json = Json.object();
        switch (result) {
            case AppendResult.Applied(long first, long last) ->
                json.put("first", first).put("last", last);
            case AppendResult.Rejected(int index, String kind, Map<String, Object> facts) -> {
                json.put("index", index).put("kind", kind);
                json.set("facts", Json.toTree(facts));
            }
            case AppendResult.Unknown unknown ->
                throw new IllegalArgumentException("an unknown outcome cannot be stored: " + unknown);
        }
        return CanonicalJson.text(json);
    }

    static AppendResult read(String text) {
        JsonNode json = Json.parse(text);
        if (json.has("first")) {
            return new AppendResult.Applied(
                    json.required("first").longValue(), json.required("last").longValue());
        }
        return new AppendResult.Rejected(
                json.required("index").intValue(), json.required("kind").textValue(), facts(json.required("facts")));
    }

    /** Reads numbers as {@code Long}, so that the result equals the original one. */
    private static Map<String, Object> facts(JsonNode json) {
        try {
            return FACTS.readValue(json);
        } catch (IOException e) {
            throw new IllegalStateException("the facts of a stored result are not an object", e);
        }
    }
}
