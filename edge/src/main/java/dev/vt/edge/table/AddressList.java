package dev.vt.edge.table;

import dev.vt.kernel.AddressBlock;
import java.net.InetAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The addresses and CIDR blocks of one setting. */
public record AddressList(List<AddressBlock> blocks) {
    public static final AddressList EMPTY = new AddressList(List.of());

    public AddressList {
        blocks = List.copyOf(blocks);
    }

    /** @throws InvalidTableException if an entry is malformed */
    static AddressList parse(String setting, @Nullable List<String> entries) {
        if (entries == null) {
            return EMPTY;
        }
        if (!entries.stream().allMatch(AddressBlock::isValid)) {
            throw new InvalidTableException(setting + " has an invalid address");
        }
        return new AddressList(entries.stream().map(AddressBlock::parse).toList());
    }

    public boolean isEmpty() {
        return blocks.isEmpty();
    }

    public boolean contains(InetAddress address) {
        for (int i = 0; i < blocks.size(); i++) {
            if (blocks.get(i).contains(address)) {
                return true;
            }
        }
        return false;
    }
}
