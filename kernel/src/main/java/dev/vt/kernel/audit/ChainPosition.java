package dev.vt.kernel.audit;

import dev.vt.kernel.Digests;
import java.util.HexFormat;

/**
 * A position in the chain of one audit log.
 *
 * @param records the number of records from the start of the log
 * @param hash covers all of them, in hexadecimal
 */
public record ChainPosition(long records, String hash) {
    public static final ChainPosition START = new ChainPosition(0, "0".repeat(64));

    /** @param eventHash the {@code chain_hash} of the next record's event */
    public ChainPosition next(String eventHash) {
        return new ChainPosition(records + 1, Digests.sha256Hex(HexFormat.of().parseHex(hash + eventHash)));
    }
}
