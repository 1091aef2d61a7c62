package dev.vt.testkit.fuzz;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * A mutation fuzzer. It runs for {@code vt.fuzz.seconds} or for {@code vt.fuzz.inputs} inputs; by default it runs a
 * fixed, reproducible set of inputs.
 */
public final class Fuzzing {
    private static final int ROUNDS = 100_000;
    private static final int MAX_INPUT_BYTES = 20_000;
    private static final int MAX_MUTANTS = 500;
    private static final byte[] EDGES = {0, 1, 2, 3, 4, 0x0a, 0x0d, 0x16, 0x20, 0x21, 0x7f, (byte) 0x80, (byte) 0xfe, -1
    };

    private final List<byte[]> corpus;
    private final int seeds;
    private final SplittableRandom random;

    private Fuzzing(List<byte[]> seeds, long seed) {
        this.corpus = new ArrayList<>(seeds);
        this.seeds = seeds.size();
        this.random = new SplittableRandom(seed);
    }

    /**
     * @param corpus a directory of hex files in {@code src/test/resources/fuzz} of the module under test
     * @param target receives an input and its own random source, and throws if the input was mishandled
     * @return the number of inputs tried
     */
    public static long run(String corpus, BiConsumer<byte[], SplittableRandom> target) {
        long seconds = Long.getLong("vt.fuzz.seconds", 0);
        long wanted = Long.getLong("vt.fuzz.inputs", 0);
        boolean asked = seconds > 0 || wanted > 0;
        long seed = asked ? System.nanoTime() : 1;
        long most = seconds > 0 ? Long.MAX_VALUE : wanted > 0 ? wanted : ROUNDS;
        Fuzzing fuzzing = new Fuzzing(seeds(corpus), seed);
        long began = System.nanoTime();
        long inputs = 0;
        while (inputs < most
                && (seconds == 0
                        || System.nanoTime() - began
                                < Duration.ofSeconds(seconds).toNanos())) {
            byte[] input = fuzzing.next();
            try {
                target.accept(input, fuzzing.random.split());
            } catch (RuntimeException | Error e) {
                throw new AssertionError(
                        "input " + inputs + " of seed " + seed + ": "
                                + HexFormat.of().formatHex(input),
                        e);
            }
            inputs++;
        }
        if (asked) {
            System.out.printf("fuzz %s: %d inputs of seed %d%n", corpus, inputs, seed);
        }
        return inputs;
    }

    private static List<byte[]> seeds(String corpus) {
        Path directory = Path.of(System.getProperty("basedir"), "src/test/resources/fuzz", corpus);
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().map(Fuzzing::read).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] read(Path file) {
        try {
            return HexFormat.of().parseHex(Files.readString(file).replaceAll("\\s", ""));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Keeps some mutants to mutate them further. Seeds are never replaced. */
    private byte[] next() {
        byte[] input = corpus.get(random.nextInt(corpus.size()));
        for (int i = random.nextInt(4); i >= 0; i--) {
            input = mutate(input);
        }
        if (random.nextInt(50) == 0) {
            if (corpus.size() < seeds + MAX_MUTANTS) {
                corpus.add(input);
            } else {
                corpus.set(seeds + random.nextInt(MAX_MUTANTS), input);
            }
        }
        return input;
    }

    private byte[] mutate(byte[] input) {
        if (input.length == 0) {
            return new byte[] {(byte) random.nextInt()};
        }
        int at = random.nextInt(input.length);
        byte[] out = input.clone();
        switch (random.nextInt(7)) {
            case 0 -> out[at] ^= (byte) (1 << random.nextInt(8));
            case 1 -> out[at] = EDGES[random.nextInt(EDGES.length)];
            case 2 -> out[at] = (byte) random.nextInt();
            case 3 -> out = Arrays.copyOf(input, at);
            case 4 -> {
                // Lengths are two bytes nearly everywhere.
                if (at + 1 < out.length) {
                    int length = ((out[at] & 0xff) << 8 | out[at + 1] & 0xff) + random.nextInt(-3, 4);
                    out[at] = (byte) (length >> 8);
                    out[at + 1] = (byte) length;
                }
            }
            case 5 -> out = splice(input, at, corpus.get(random.nextInt(corpus.size())));
            default -> out = splice(input, at, input);
        }
        return out.length > MAX_INPUT_BYTES ? Arrays.copyOf(out, MAX_INPUT_BYTES) : out;
    }

    /** Joins the start of one input to the end of another. */
    private byte[] splice(byte[] first, int at, byte[] second) {
        int from = second.length == 0 ? 0 : random.nextInt(second.length);
        byte[] out = Arrays.copyOf(first, at + second.length - from);
        System.arraycopy(second, from, out, at, second.length - from);
        return out;
    }
}
