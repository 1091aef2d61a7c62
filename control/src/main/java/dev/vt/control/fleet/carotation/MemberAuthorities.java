package dev.vt.control.fleet.carotation;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/** Reads the CA fingerprints that nodes and edges report in the {@code identity} field of each heartbeat. */
public final class MemberAuthorities {
    private MemberAuthorities() {}

    /** Returns the fingerprints of the trusted CAs, or an empty list if the member does not report them. */
    public static List<String> trusted(JsonNode observed) {
        List<String> out = new ArrayList<>();
        observed.path("identity").path("authorities").forEach(each -> out.add(each.asText()));
        return out;
    }

    /** Returns the fingerprint of the CA that signed the member's certificate. */
    static String issuer(JsonNode observed) {
        return observed.path("identity").path("issuer").asText();
    }
}
