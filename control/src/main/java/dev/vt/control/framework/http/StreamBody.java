package dev.vt.control.framework.http;

/** Writes to a stream until it has no more data or {@link StreamSink#ended} returns true. */
@FunctionalInterface
public interface StreamBody {
    void run(StreamSink sink);
}
