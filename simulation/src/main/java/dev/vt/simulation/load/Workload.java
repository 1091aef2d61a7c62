package dev.vt.simulation.load;

import dev.vt.simulation.history.Recorder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** A set of clients that run until they are stopped. */
public final class Workload implements AutoCloseable {
    /** Enough for the calls in progress to time out. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(90);

    private final List<Thread> threads = new ArrayList<>();
    private final List<Api> apis = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();
    private volatile boolean stopped;

    private Workload() {}

    public static Workload start(int clients, long seed, Supplier<Api> api, Fixture fixture, Recorder recorder) {
        Workload workload = new Workload();
        for (int number = 1; number <= clients; number++) {
            Api own = api.get();
            workload.apis.add(own);
            Client client = new Client(number, seed, own, fixture, recorder);
            workload.threads.add(Thread.ofVirtual().name("client-" + number).start(() -> workload.run(client)));
        }
        return workload;
    }

    private void run(Client client) {
        try {
            client.run(() -> !stopped);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            synchronized (failures) {
                failures.add(e);
            }
        }
    }

    /**
     * Stops the clients after their current calls.
     *
     * @throws LoadException if a client failed or does not stop
     */
    public void stop() throws InterruptedException {
        stopped = true;
        for (Thread thread : threads) {
            if (!thread.join(STOP_TIMEOUT)) {
                throw new LoadException(thread.getName() + " does not stop");
            }
        }
        synchronized (failures) {
            if (!failures.isEmpty()) {
                LoadException failed = new LoadException("a client failed");
                failures.forEach(failed::addSuppressed);
                throw failed;
            }
        }
    }

    /** Reads every register on every server with one more client. Call it at the end, after the faults. */
    public static void lastReads(Api api, Fixture fixture, Recorder recorder) throws InterruptedException {
        Client last = new Client(0, 0, api, fixture, recorder);
        for (int server = 1; server <= api.servers(); server++) {
            last.readAll(server);
        }
    }

    @Override
    public void close() {
        stopped = true;
        threads.forEach(Thread::interrupt);
        apis.forEach(Api::close);
    }
}
