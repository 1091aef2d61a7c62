package dev.vt.edge.relay;

import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Assigns slot numbers to the objects that a loop watches. A freed number is not reassigned before {@link #reuse}, so a
 * pending event for its old owner never reaches a new one. Used by one loop.
 */
final class Slots {
    private static final Object FREE = new Object();

    private Object[] owners = new Object[64];
    private int[] free = new int[64];
    private int freeCount;
    private int reusable;
    private int used;

    int take(Object owner) {
        int slot = reusable > 0 ? takeFreed() : used++;
        if (slot == owners.length) {
            owners = Arrays.copyOf(owners, owners.length * 2);
        }
        owners[slot] = owner;
        return slot;
    }

    /** Takes the last slot freed before this iteration, and fills the gap with the most recently freed slot. */
    private int takeFreed() {
        int slot = free[--reusable];
        free[reusable] = free[--freeCount];
        return slot;
    }

    void free(int slot) {
        owners[slot] = FREE;
        if (freeCount == free.length) {
            free = Arrays.copyOf(free, free.length * 2);
        }
        free[freeCount++] = slot;
    }

    /** Makes the freed slots reusable. Call it when no events for them are pending. */
    void reuse() {
        reusable = freeCount;
    }

    Object get(int slot) {
        return owners[slot];
    }

    /** Visits every {@code stride}th slot, starting at {@code first}. */
    void forEach(int first, int stride, Consumer<Object> action) {
        for (int i = first; i < used; i += stride) {
            action.accept(owners[i]);
        }
    }
}
