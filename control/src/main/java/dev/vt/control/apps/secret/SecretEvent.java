package dev.vt.control.apps.secret;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.OneOf;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The events of a secret bundle. */
sealed interface SecretEvent {
    EventCodec<SecretEvent> CODEC = EventCodec.of(SecretEvent.class, "secret");

    String VERSION_SET = "secret_bundle.version_set";

    /** Without changed keys, a version is written as version 1 of its event, which servers of earlier releases can read. */
    default NewEvent encode(AggregateKey key, Owner owner) {
        return this instanceof VersionSet set && set.changedKeys() == null
                ? new NewEvent(key, VERSION_SET, owner, CODEC.payload(this))
                : CODEC.encode(key, owner, this);
    }

    @EventType("secret_bundle.created")
    record Created(@OneOf(SecretDecider.FORMAT) String format) implements SecretEvent {}

    /**
     * @param number consecutive within the bundle, from 1
     * @param cause {@code set}, {@code unset}, {@code import} or {@code confirm_none}
     * @param fingerprint the HMAC of the canonical file under the org's key
     * @param keys the variable names, sorted
     * @param changedKeys the variables that were added, changed or removed; if null, every process restarts
     */
    @EventType(value = VERSION_SET, version = 2)
    record VersionSet(
            @Ref("version_id") @Schema.Id("sv") String versionId,
            @Range(min = 1) int number,

            @OneOf({"set", "unset", "import", "confirm_none"})
            String cause,

            @JsonProperty("data_fingerprint") @Text(pattern = "^hmac-sha256:[0-9a-f]{64}$")
            String fingerprint,

            @Size(max = 256) List<@Ref("key") @Text(pattern = "^[A-Za-z_][A-Za-z0-9_.-]{0,127}$") String> keys,

            @Size(max = 512) @Nullable
            List<@Ref("key") @Text(pattern = "^[A-Za-z_][A-Za-z0-9_.-]{0,127}$") String> changedKeys)
            implements SecretEvent {
        public VersionSet {
            keys = List.copyOf(keys);
            changedKeys = changedKeys == null ? null : List.copyOf(changedKeys);
        }
    }

    @EventType("secret_bundle.material_shredded")
    record MaterialShredded(@Size(min = 1) List<@Ref("version_id") @Schema.Id("sv") String> versionIds)
            implements SecretEvent {
        public MaterialShredded {
            versionIds = List.copyOf(versionIds);
        }
    }
}
