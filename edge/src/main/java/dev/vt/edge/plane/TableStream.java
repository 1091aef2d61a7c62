package dev.vt.edge.plane;

import dev.vt.api.proto.FromEdge;
import dev.vt.api.proto.ToEdge;
import dev.vt.identity.MemberCredentials;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The receiving side of the stream. It holds one message at a time, and requests the next when that one is taken.
 * Thread-safe.
 */
final class TableStream implements ClientResponseObserver<FromEdge, ToEdge> {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final MemberCredentials credentials;
    private final AtomicBoolean heard = new AtomicBoolean();
    private volatile boolean pinged;
    private @Nullable ClientCallStreamObserver<FromEdge> call;
    private @Nullable ToEdge waiting;
    private boolean ended;
    private boolean woken;
    private @Nullable Throwable failure;

    TableStream(MemberCredentials credentials) {
        this.credentials = credentials;
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<FromEdge> request) {
        // Apply backpressure: while the server cannot send, it merges the pending changes.
        request.disableAutoRequestWithInitial(1);
        call = request;
    }

    @Override
    public void onNext(ToEdge message) {
        heard.set(true);
        if (message.hasTableJson()
                || message.hasChangeJson()
                || message.hasCertificatesJson()
                || message.hasServers()) {
            lock.lock();
            try {
                waiting = message;
                changed.signalAll();
            } finally {
                lock.unlock();
            }
            return;
        }
        if (message.hasTrustedAuthorities()) {
            credentials.trust(message.getTrustedAuthorities().getCaDerList());
        } else if (message.hasPing()) {
            pinged = true;
        }
        Objects.requireNonNull(call).request(1);
    }

    @Override
    public void onError(Throwable reason) {
        end(reason);
    }

    @Override
    public void onCompleted() {
        end(null);
    }

    private void end(@Nullable Throwable reason) {
        lock.lock();
        try {
            ended = true;
            failure = reason;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    void wake() {
        lock.lock();
        try {
            woken = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Takes the pending message. Returns null on timeout or after {@link #wake}. */
    @Nullable
    ToEdge next(Duration timeout) throws InterruptedException {
        lock.lock();
        try {
            long left = timeout.toNanos();
            while (waiting == null && !ended && !woken && left > 0) {
                left = changed.awaitNanos(left);
            }
            ToEdge taken = waiting;
            waiting = null;
            if (taken != null) {
                Objects.requireNonNull(call).request(1);
            }
            return taken;
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether {@link #wake} was called since the last call. */
    boolean takeWoken() {
        lock.lock();
        try {
            boolean was = woken;
            woken = false;
            return was;
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether any message has arrived since the last call. */
    boolean takeHeard() {
        return heard.getAndSet(false);
    }

    /** Returns whether the server sends pings; one of an older version does not. */
    boolean isPinged() {
        return pinged;
    }

    boolean hasEnded() {
        lock.lock();
        try {
            return ended;
        } finally {
            lock.unlock();
        }
    }

    @Nullable
    Throwable failure() {
        lock.lock();
        try {
            return failure;
        } finally {
            lock.unlock();
        }
    }
}
