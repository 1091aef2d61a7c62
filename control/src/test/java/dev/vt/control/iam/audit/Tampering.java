package dev.vt.control.iam.audit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.audit.ChainPosition;
import dev.vt.kernel.audit.ExportSigner;
import dev.vt.kernel.audit.SigningKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Makes one random change to an export. The result is still valid JSON, so that only verification can find the change. */
record Tampering(Random random) {
    List<JsonNode> apply(List<JsonNode> original) {
        List<JsonNode> lines = new ArrayList<>(original);
        int one = random.nextInt(lines.size());
        int other = (one + random.nextInt(1, lines.size())) % lines.size();
        switch (random.nextInt(8)) {
            case 0 -> lines.remove(one);
            case 1 -> lines.subList(Math.min(one, other), Math.max(one, other)).clear();
            case 2 -> Collections.swap(lines, one, other);
            case 3 -> lines.add(other, lines.get(one));
            case 4 -> lines.set(lines.size() - 1, edit(lines.getLast()));
            case 5 -> {
                lines.remove(Math.min(one, other));
                renumber(lines);
            }
            default -> lines.set(one, edit(lines.get(one)));
        }
        return lines;
    }

    private JsonNode edit(JsonNode original) {
        ObjectNode object = original.deepCopy();
        String name = List.copyOf(object.properties())
                .get(random.nextInt(object.size()))
                .getKey();
        JsonNode value = object.get(name);
        if (value.isObject()) {
            return object.set(name, edit(value));
        }
        return switch (random.nextInt(4)) {
            case 0 -> object.without(name);
            case 1 -> object.put("note", "approved");
            default -> value.isNumber() ? object.put(name, value.asLong() + 1) : object.put(name, edit(value.asText()));
        };
    }

    private String edit(String text) {
        StringBuilder edited = new StringBuilder(text.isEmpty() ? " " : text);
        int index = random.nextInt(edited.length());
        edited.setCharAt(index, edited.charAt(index) == '1' ? '2' : '1');
        return edited.toString();
    }

    /** Repairs all numbers and hashes, which needs no key. */
    private static void renumber(List<JsonNode> lines) {
        JsonNode head = lines.removeLast();
        ExportSigner signer = new ExportSigner(
                SigningKey.generate(),
                head.path("log").asText(),
                Instant.parse(head.path("ts").asText()),
                ChainPosition.START);
        lines.replaceAll(line -> signer.record(
                line.withObjectProperty("event"), line.path("previous_hash").asText()));
        lines.add(signer.head(
                        head.path("event_id").asLong(), head.path("chain_hash").asText())
                .put("public_key", head.path("public_key").asText())
                .put("signature", head.path("signature").asText()));
    }
}
