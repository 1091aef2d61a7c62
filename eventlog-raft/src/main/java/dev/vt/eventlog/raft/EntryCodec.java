package dev.vt.eventlog.raft;

import dev.vt.eventlog.apply.PreparedBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes and decodes a Raft entry. Format 1 is one batch, as {@link BatchCodec} writes it. Format 2 is several
 * batches: the byte 2, their number, then each in format 1 with a length prefix. Every released format must stay
 * readable.
 */
final class EntryCodec {
    private static final byte SEVERAL = 2;

    private EntryCodec() {}

    /** @param batches at least one, each from {@link BatchCodec#write} */
    static byte[] write(List<byte[]> batches) {
        if (batches.size() == 1) {
            return batches.getFirst();
        }
        EntryBuffer out = new EntryBuffer(
                5 + batches.stream().mapToInt(batch -> 4 + batch.length).sum());
        out.putByte(SEVERAL);
        out.putInt(batches.size());
        batches.forEach(out::putBytes);
        return out.toBytes();
    }

    /**
     * @return at least one batch
     * @throws UnreadableEntryException if the entry is corrupt or was written by a newer version
     */
    static List<PreparedBatch> read(ByteBuffer bytes) {
        if (!bytes.hasRemaining() || bytes.get(bytes.position()) != SEVERAL) {
            return List.of(BatchCodec.read(bytes));
        }
        EntryReader in = new EntryReader(bytes);
        try {
            in.getByte();
            List<PreparedBatch> batches = new ArrayList<>();
            for (int left = in.getCount(); left > 0; left--) {
                batches.add(BatchCodec.read(ByteBuffer.wrap(in.getBytes())));
            }
            in.requireEnd();
            if (batches.isEmpty()) {
                throw new UnreadableEntryException("an entry of no batches", null);
            }
            return batches;
        } catch (UnreadableEntryException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new UnreadableEntryException("entry is damaged", e);
        }
    }
}
