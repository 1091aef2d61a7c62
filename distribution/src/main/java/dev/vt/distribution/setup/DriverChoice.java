package dev.vt.distribution.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The operator's choice between KVM and a {@link Fallback}, made by a flag or an answer. Used by one thread. */
final class DriverChoice {
    private final Host host;
    private final ContainerOffer offer;
    private Optional<Fallback> fallback;

    DriverChoice(Host host, ContainerOffer offer, Optional<Fallback> flag) {
        this.host = host;
        this.offer = offer;
        this.fallback = flag;
    }

    /** Fails before anything is changed if no instance could run. The agent's self-test decides whether KVM really works. */
    void check() throws IOException, InterruptedException, SetupException {
        if (fallback.isPresent()) {
            requireRuntime();
        } else if (!Fallback.isChosen(RoleSettings.of(Service.AGENT)) && !Files.exists(Path.of("/dev/kvm"))) {
            offerContainers("it has no /dev/kvm");
        }
    }

    /** @throws SetupException unless the operator agrees */
    void offerContainers(String cause) throws IOException, InterruptedException, SetupException {
        fallback = Optional.of(offer.make(cause));
        requireRuntime();
    }

    RoleSettings applyTo(RoleSettings agent) {
        return fallback.map(chosen -> chosen.applyTo(agent)).orElse(agent);
    }

    private void requireRuntime() throws IOException, InterruptedException, SetupException {
        if (fallback.equals(Optional.of(Fallback.CONTAINERS)) && !host.hasProgram("crun") && !host.hasProgram("runc")) {
            throw new SetupException("containers need crun or runc, and neither is installed", "sudo apt install crun");
        }
    }
}
