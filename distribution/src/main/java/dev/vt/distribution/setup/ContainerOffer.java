package dev.vt.distribution.setup;

import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Offers containers to the operator of a machine on which KVM does not work. */
final class ContainerOffer {
    static final String RISK = "Containers share this machine's kernel, so they isolate less than VMs: an app that"
            + " exploits a kernel vulnerability can take over the machine and all apps on it. Run only code that you"
            + " trust. Standalone VMs cannot run on this machine.";

    /** The operator's terminal. */
    @FunctionalInterface
    interface Prompt {
        /** Returns the answer, or empty if there is no terminal. */
        Optional<String> ask(String question) throws IOException;
    }

    /** The command that the operator ran. */
    @FunctionalInterface
    interface Invocation {
        /** Returns it with one more flag, ready to be pasted. */
        String with(String flag) throws IOException;
    }

    private final Prompt prompt;
    private final Invocation invocation;

    ContainerOffer(Prompt prompt, Invocation invocation) {
        this.prompt = prompt;
        this.invocation = invocation;
    }

    /**
     * @param cause why VMs cannot run
     * @throws SetupException unless the operator agrees
     */
    Fallback make(String cause) throws IOException, SetupException {
        Optional<String> answer = prompt.ask("This machine cannot run VMs: " + cause
                + ".\nIt can run apps in containers instead.\n\n" + RISK + "\n\nUse containers? [y/N] ");
        if (answer.map(text -> text.strip().toLowerCase(Locale.ROOT))
                .filter(Set.of("y", "yes")::contains)
                .isPresent()) {
            return Fallback.CONTAINERS;
        }
        throw new SetupException(
                "this machine cannot run VMs: " + cause,
                String.join(
                        "\n",
                        "enable virtualization for this machine and repeat the command, or choose one of these.",
                        "",
                        "Run apps in containers. " + RISK,
                        "  " + invocation.with(Fallback.CONTAINERS.flag()),
                        "",
                        "Try vt with emulated VMs, which are slow and not a security boundary:",
                        "  " + invocation.with(Fallback.EMULATION.flag())));
    }
}
