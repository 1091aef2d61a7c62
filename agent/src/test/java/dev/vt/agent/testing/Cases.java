package dev.vt.agent.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.images.DurableFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/**
 * Runs one scenario many times, each with a different fault. Runs are concurrent because they mostly wait. By default
 * only a sample runs; {@code -Dvt.faults=REGEX} selects cases ({@code .*} runs all and takes minutes).
 */
public final class Cases {
    private static final int AT_ONCE = 16;
    private static final int MINUTES = 20;

    private final Map<String, Case> all = new TreeMap<>();

    /** One run, in its own directory. */
    @FunctionalInterface
    public interface Case {
        void run(Path directory) throws Exception;
    }

    public void add(String name, Case one) {
        all.put(name, one);
    }

    /** @param share by default, one in this many cases runs, evenly spaced */
    public void run(Path directory, int share) throws InterruptedException {
        String wanted = System.getProperty("vt.faults", "");
        List<String> names = List.copyOf(all.keySet());
        Map<String, Throwable> failures = new ConcurrentSkipListMap<>();
        AtomicInteger count = new AtomicInteger();
        try (ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE)) {
            for (int i = 0; i < names.size(); i++) {
                String name = names.get(i);
                if (wanted.isEmpty() ? i % share == 0 : Pattern.matches(wanted, name)) {
                    threads.submit(() -> {
                        count.incrementAndGet();
                        try {
                            all.get(name).run(directory.resolve(name));
                            DurableFiles.deleteTree(directory.resolve(name));
                        } catch (Throwable e) {
                            failures.put(name, e);
                        }
                    });
                }
            }
            threads.shutdown();
            assertThat(threads.awaitTermination(MINUTES, TimeUnit.MINUTES)).isTrue();
        }
        System.out.println(count + " of " + names.size() + " cases");
        failures.forEach((name, failure) -> System.out.println("FAILED " + name + ": " + failure));
        assertThat(failures).isEmpty();
    }
}
