package dev.vt.control.compute.vm.state;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.scheduler.view.Resources;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The user-defined settings of a VM or template.
 *
 * @param name unique in the cluster; other VMs resolve it as {@code <name>.vm}
 * @param command empty for the image's entrypoint and command
 * @param driver the required driver; null for the one that its node prefers
 * @param resources the disk holds what the VM writes, and can only grow
 * @param isProtected whether deletion is refused
 * @param sourceId the VM or template whose disk was copied; null if the disk started empty
 * @param isTemplate whether it is a template, which never runs
 */
public record VmDefinition(
        String name,
        VmImage image,
        List<String> command,
        @JsonInclude(NON_EMPTY) @Nullable String driver,
        Resources resources,
        Map<String, String> labels,
        @JsonProperty("protected") boolean isProtected,
        @JsonInclude(NON_EMPTY) @Nullable String sourceId,
        @JsonProperty("template") @OmitEmpty boolean isTemplate) {
    public static final long MIN_MEMORY = 64L << 20;
    public static final long MIN_DISK = 256L << 20;
    public static final long MAX_DISK = 64L << 40;

    public VmDefinition {
        command = List.copyOf(command);
        labels = Map.copyOf(labels);
    }

    /** Returns the definition of a new VM or template that copies this one's disk. */
    public VmDefinition copied(String newName, String from, boolean template) {
        return new VmDefinition(newName, image, command, driver, resources, labels, false, from, template);
    }

    VmDefinition with(VmEvent.Updated changed) {
        return new VmDefinition(
                changed.name() == null ? name : changed.name(),
                image,
                changed.command() == null ? command : changed.command(),
                driver,
                changed.resources() == null ? resources : changed.resources(),
                changed.labels() == null ? labels : changed.labels(),
                changed.isProtected() == null ? isProtected : changed.isProtected(),
                sourceId,
                isTemplate);
    }
}
