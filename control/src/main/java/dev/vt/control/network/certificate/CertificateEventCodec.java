package dev.vt.control.network.certificate;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;

/** Event types, and the JSON form of this package's records: snake case, RFC 3339 times, nulls left out. */
final class CertificateEventCodec {
    private static final Map<String, Class<? extends CertificateEvent>> TYPES = Map.of(
            "certificate.created", CertificateEvent.Created.class,
            "certificate.issued", CertificateEvent.Issued.class,
            "certificate.challenge_published", CertificateEvent.ChallengePublished.class,
            "certificate.attempt_failed", CertificateEvent.AttemptFailed.class,
            "certificate.dns_checked", CertificateEvent.DnsChecked.class,
            "certificate.renewal_requested", CertificateEvent.RenewalRequested.class,
            "certificate.withdrawn", CertificateEvent.Withdrawn.class,
            "certificate.deleted", CertificateEvent.Deleted.class);

    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .defaultPropertyInclusion(
                    JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.ALWAYS))
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .addModule(new SimpleModule()
                    .addSerializer(Instant.class, ToStringSerializer.instance)
                    .addDeserializer(Instant.class, new JsonDeserializer<>() {
                        @Override
                        public Instant deserialize(JsonParser parser, DeserializationContext context)
                                throws IOException {
                            return Instant.parse(parser.getText());
                        }
                    }))
            .build();

    private CertificateEventCodec() {}

    static String type(CertificateEvent event) {
        return TYPES.entrySet().stream()
                .filter(type -> type.getValue().isInstance(event))
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    static ObjectNode json(Object value) {
        return MAPPER.valueToTree(value);
    }

    /** @throws IllegalArgumentException on a type that is not a certificate's */
    static CertificateEvent parse(String type, JsonNode payload) {
        Class<? extends CertificateEvent> known = TYPES.get(type);
        if (known == null) {
            throw new IllegalArgumentException("not a certificate event: " + type);
        }
        return read(payload, known);
    }

    static <T> T read(JsonNode json, Class<T> type) {
        return MAPPER.convertValue(json, type);
    }
}
