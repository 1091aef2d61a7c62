package dev.vt.agent.testing;

import dev.vt.api.proto.TransferPiece;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;

/** Relays between the two nodes of a migration like a server, and injects a fault at a chosen piece. Thread-safe. */
public final class TransferRelay {
    private final List<Side> waiting = new ArrayList<>();
    private final List<Side> joined = new ArrayList<>();
    private int count;
    private int at = Integer.MAX_VALUE;
    private Runnable act = () -> {};

    private static final class Side {
        private final StreamObserver<TransferPiece> out;
        /** The pieces sent before the other node connected. */
        private final List<TransferPiece> early = new ArrayList<>();

        private Side other;

        Side(StreamObserver<TransferPiece> out) {
            this.out = out;
        }
    }

    /** Runs an action once, before piece number {@code n} (counted from 1) is forwarded. */
    public synchronized void at(int n, Runnable what) {
        at = n;
        act = what;
    }

    /** Disconnects both nodes and drops the piece. */
    public synchronized void cut() {
        List<Side> all = List.copyOf(joined);
        joined.clear();
        all.forEach(side -> {
            side.other = null;
            end(side.out);
        });
    }

    public synchronized int count() {
        return count;
    }

    private static void end(StreamObserver<TransferPiece> out) {
        try {
            out.onError(Status.UNAVAILABLE.asRuntimeException());
        } catch (RuntimeException e) {
            // The call has already ended.
        }
    }

    StreamObserver<TransferPiece> attach(StreamObserver<TransferPiece> out) {
        Side side = new Side(out);
        return new StreamObserver<>() {
            @Override
            public void onNext(TransferPiece piece) {
                synchronized (TransferRelay.this) {
                    if (piece.hasOperationId()) {
                        join(side);
                        return;
                    }
                    count++;
                    if (count == at) {
                        act.run();
                    }
                    if (side.other != null) {
                        side.other.out.onNext(piece);
                    } else if (waiting.contains(side)) {
                        side.early.add(piece);
                    }
                }
            }

            @Override
            public void onError(Throwable error) {
                leave();
            }

            @Override
            public void onCompleted() {
                leave();
            }

            private void leave() {
                synchronized (TransferRelay.this) {
                    waiting.remove(side);
                    joined.remove(side);
                    if (side.other != null) {
                        Side other = side.other;
                        side.other = null;
                        other.other = null;
                        joined.remove(other);
                        end(other.out);
                    }
                }
            }
        };
    }

    private void join(Side side) {
        if (waiting.isEmpty()) {
            waiting.add(side);
            return;
        }
        Side first = waiting.removeFirst();
        first.other = side;
        side.other = first;
        joined.addAll(List.of(first, side));
        first.early.forEach(side.out::onNext);
    }
}
