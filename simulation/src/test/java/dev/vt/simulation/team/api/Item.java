package dev.vt.simulation.team.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** A JSON object of a response. A field is named by its path, such as {@code desired/state}. */
public record Item(JsonNode json) {
    public String id() {
        return json.required("id").asText();
    }

    /** Returns "" for an absent field. */
    public String text(String field) {
        return json.at("/" + field).asText("");
    }

    public boolean has(String field) {
        return !text(field).isEmpty();
    }

    public boolean is(String field, String... values) {
        return List.of(values).contains(text(field));
    }

    public boolean flag(String field) {
        return json.requiredAt("/" + field).asBoolean();
    }

    public long number(String field) {
        return json.requiredAt("/" + field).asLong();
    }

    public Item item(String field) {
        return new Item(json.requiredAt("/" + field));
    }

    public List<Item> items(String field) {
        return json.requiredAt("/" + field).valueStream().map(Item::new).toList();
    }

    @Override
    public String toString() {
        return json.toString();
    }
}
