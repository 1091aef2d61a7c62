package dev.vt.runtime.host;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;

/** Allocates a uid, or a block of uids, to each VM. Thread-safe. */
public final class UidRange {
    private final int first;
    private final int count;
    private final int each;
    private final Map<String, Integer> taken = new HashMap<>();

    /**
     * @param first the first of {@code count * each} uids, which must not be used otherwise
     * @param count the maximum number of VMs
     * @param each the number of uids per VM
     */
    public UidRange(int first, int count, int each) {
        this.first = first;
        this.count = count;
        this.each = each;
    }

    /** Returns the VM's first uid, allocating the lowest free block if it has none. Empty if all are taken. */
    public synchronized OptionalInt take(String vmId) {
        Integer known = taken.get(vmId);
        if (known != null) {
            return OptionalInt.of(known);
        }
        for (int index = 0; index < count; index++) {
            int uid = first + index * each;
            if (!taken.containsValue(uid)) {
                taken.put(vmId, uid);
                return OptionalInt.of(uid);
            }
        }
        return OptionalInt.empty();
    }

    /** Reserves the uid of an adopted VM; −1 means none. */
    public synchronized void restore(String vmId, int uid) {
        if (uid >= 0) {
            taken.put(vmId, uid);
        }
    }

    /** Moves a VM's uid to a new id, releasing any uid that the new id had. */
    public synchronized void move(String vmId, String nowId) {
        Integer uid = taken.remove(vmId);
        if (uid != null) {
            taken.put(nowId, uid);
        }
    }

    public synchronized void free(String vmId) {
        taken.remove(vmId);
    }
}
