package dev.vt.runtime.qemu;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.GuestCpu;
import dev.vt.kernel.GuestCpus;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Asks a QEMU process which CPU its guest sees. QEMU applies the options of its {@code -cpu} argument to the answer, so
 * it is right for any VM, whichever agent started it and whichever nodes it has moved through.
 *
 * @param tscKhz an emulated guest reads the host's TSC unscaled, so its frequency is part of the model
 */
record CpuQuery(Accelerator accelerator, OptionalLong tscKhz) {
    /** The features that let a guest run VMs. QEMU also hides those that depend on them. */
    static final List<String> NESTING = List.of("svm", "vmx");

    GuestCpu of(QemuVm vm) throws IOException {
        return expand(vm, List.of());
    }

    /** @param vm one from which no feature is hidden */
    GuestCpus offered(QemuVm vm) throws IOException {
        GuestCpu plain = expand(vm, NESTING);
        return new GuestCpus(plain, of(vm).featuresNotIn(plain));
    }

    private GuestCpu expand(QemuVm vm, List<String> hidden) throws IOException {
        ObjectNode arguments = Json.object().put("type", "static");
        ObjectNode model = arguments.putObject("model").put("name", accelerator.cpu());
        hidden.forEach(feature -> model.withObjectProperty("props").put(feature, false));
        return parse(
                vm.execute("query-cpu-model-expansion", arguments).path("model").path("props"));
    }

    GuestCpu parse(JsonNode properties) {
        // Some vmx-* properties stay on without vmx, although a guest cannot read them then.
        boolean vmx = properties.path("vmx").asBoolean();
        List<String> features = properties
                .propertyStream()
                .filter(property -> property.getValue().booleanValue())
                .map(Map.Entry::getKey)
                .filter(name -> vmx || !name.startsWith("vmx-"))
                .toList();
        return new GuestCpu(model(properties), features);
    }

    private String model(JsonNode properties) {
        return switch (accelerator) {
            case KVM ->
                properties.path("vendor").asText() + " family "
                        + properties.path("family").asInt() + " model "
                        + properties.path("model").asInt() + " stepping "
                        + properties.path("stepping").asInt();
            case TCG -> "emulated at " + TemplateShape.nominal(tscKhz).orElse(0) / 1000 + " MHz";
        };
    }
}
