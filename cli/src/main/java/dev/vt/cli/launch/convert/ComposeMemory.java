package dev.vt.cli.launch.convert;

import dev.vt.manifest.Sizes;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Sizes a service that has no memory limit, but whose settings show that the default is too small. */
final class ComposeMemory {
    private static final long DEFAULT_BYTES = 512L << 20;

    private static final Pattern HEAP =
            Pattern.compile("(?i)(?:-Xm[sx]|innodb.buffer.pool.size=|shared_buffers=)(\\d{1,5}[mg])");

    private ComposeMemory() {}

    /** Empty if the default suffices as far as the file shows. */
    static Optional<String> estimate(Section service, Conversion out) {
        Section reservations = service.table("deploy").table("resources").table("reservations");
        Stream<Long> reserved = Stream.of(
                        service.scalar("mem_reservation", Values::memory),
                        reservations.scalar("memory", Values::memory))
                .flatMap(Optional::stream)
                .map(Sizes::bytes);
        Stream<Long> heaps = HEAP.matcher(service.peek("command") + " " + service.peek("environment"))
                .results()
                .flatMap(heap -> Values.memory(heap.group(1)).stream())
                .map(Sizes::bytes)
                .map(bytes -> bytes + Math.min(bytes, 2 * DEFAULT_BYTES));
        Optional<String> memory = Stream.concat(reserved, heaps)
                .filter(bytes -> bytes > DEFAULT_BYTES)
                .max(Long::compare)
                .map(Sizes::text);
        memory.ifPresent(size -> out.skip(
                service.path("mem_limit"),
                "it is not set, so the process gets " + size + " for its reservation, heap or buffers"));
        return memory;
    }
}
