package dev.vt.runtime.qemu;

import dev.vt.runtime.VmSpec;
import java.util.List;
import java.util.stream.Collectors;

/** The QEMU accelerator: hardware virtualisation or software emulation. */
enum Accelerator {
    KVM("kvm", "kvm"),
    /** The translation cache is bounded: its default grows to an eighth of the host's memory. */
    TCG("tcg", "tcg,tb-size=64");

    private final String word;
    private final String option;

    Accelerator(String word, String option) {
        this.word = word;
        this.option = option;
    }

    /** As published in {@link dev.vt.runtime.DriverFacts#accelerator()}. */
    String word() {
        return word;
    }

    /** Argument of {@code -accel}. */
    String option() {
        return option;
    }

    /**
     * Returns the argument of {@code -cpu} that hides these features.
     *
     * <p>Without {@code svm}, the emulated CPU of QEMU 7.2 also loses the CPUID leaf with the address sizes. Linux then
     * uses five-level paging but assumes 48-bit addresses, and reports every path in {@code /proc} as {@code xxx}.
     * {@code min-xlevel} keeps the leaves that the CPU has with {@code svm}.
     */
    String cpu(List<String> hidden) {
        String model = this == TCG ? cpu() + ",min-xlevel=0x8000000a" : cpu();
        return model + hidden.stream().map(feature -> "," + feature + "=off").collect(Collectors.joining());
    }

    /** The CPU model that has every feature of the host. */
    String cpu() {
        return this == KVM ? "host" : "max";
    }

    /**
     * Returns the machine memory for a guest of this size. Under emulation it is never a multiple of 256 KiB, because
     * QEMU 7.2 loses writes to such memory during migration. QEMU's granularity is 8 KiB.
     */
    long memoryBytes(long guestBytes) {
        long bytes = Math.max(guestBytes, VmSpec.MIN_MACHINE_MEMORY);
        return this == TCG && bytes % (256 << 10) == 0 ? bytes + (8 << 10) : bytes;
    }
}
