package dev.vt.control.fleet.carotation;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/** What nodes and edges say of their authorities with each heartbeat, {@code identity} of what they observe. */
public final class MemberAuthorities {
    private MemberAuthorities() {}

    /** Fingerprints; empty from one that does not say. */
    public static List<String> trusted(JsonNode observed) {
        List<String> out = new ArrayList<>();
        observed.path("identity").path("authorities").forEach(each -> out.add(each.asText()));
        return out;
    }

    /** The fingerprint of the one that signed the member's certificate. */
    static String issuer(JsonNode observed) {
        return observed.path("identity").path("issuer").asText();
    }
}
