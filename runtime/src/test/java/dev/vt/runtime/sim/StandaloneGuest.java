package dev.vt.runtime.sim;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.runtime.BaseSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** The simulated guest outside of a {@link SimHost}, for doubles of other VMMs. */
public final class StandaloneGuest {
    private final SimGuest guest;
    private final String vmId;
    private final String bootId;
    private boolean template;

    /** @param powerOff called once, when the guest powers off */
    public StandaloneGuest(String vmId, String bootId, Runnable powerOff) {
        this.vmId = vmId;
        this.bootId = bootId;
        this.guest = new SimGuest(vmId, bootId, GuestScript.healthy(), SimTime.real(), powerOff);
    }

    /** @param asTemplate whether the guest reports that it is a template */
    public void powerOn(boolean asTemplate) {
        template = asTemplate;
        if (asTemplate) {
            guest.restoreFrom(new BaseSnapshot("", vmId, bootId));
            guest.pause(false);
        } else {
            guest.powerOn();
        }
    }

    public void pause(boolean on) {
        guest.pause(on);
    }

    public ObjectNode save() {
        return guest.save().put("vm", vmId).put("template", template);
    }

    /** Loads a saved state and leaves the guest paused. */
    public static StandaloneGuest load(JsonNode memory, Runnable powerOff) throws IOException {
        String vmId = memory.path("vm").asText();
        String bootId = memory.path("boot_id").asText();
        StandaloneGuest loaded = new StandaloneGuest(vmId, bootId, powerOff);
        loaded.template = memory.path("template").asBoolean();
        if (loaded.template) {
            loaded.guest.restoreFrom(new BaseSnapshot("", vmId, bootId));
        } else {
            loaded.guest.load(memory);
        }
        return loaded;
    }

    /** Serves one connection of the host until it ends. */
    public void serve(InputStream input, OutputStream output) {
        guest.serve(input, output);
    }
}
