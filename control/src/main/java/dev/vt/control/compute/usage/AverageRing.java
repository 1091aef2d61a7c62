package dev.vt.control.compute.usage;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A ring buffer with the average of one quantity in each of the most recent time steps. Not thread-safe. */
final class AverageRing {
    /** NaN marks a step without samples. */
    private final float[] averages;

    private long newestStep;
    private int samplesInNewest;

    AverageRing(int steps) {
        averages = new float[steps];
        Arrays.fill(averages, Float.NaN);
    }

    /** Adds a sample. Ignores null, and samples for an earlier step, which occur if the clock is set back. */
    void add(long step, @Nullable Double value) {
        if (value == null || step < newestStep) {
            return;
        }
        if (step > newestStep) {
            for (long skipped = Math.max(newestStep + 1, step - averages.length + 1); skipped < step; skipped++) {
                averages[slot(skipped)] = Float.NaN;
            }
            averages[slot(step)] = 0;
            newestStep = step;
            samplesInNewest = 0;
        }
        samplesInNewest++;
        averages[slot(step)] += (float) ((value - averages[slot(step)]) / samplesInNewest);
    }

    /** Returns the average of a step, or null if it has no samples or is no longer retained. */
    @Nullable
    Double get(long step) {
        boolean retained = step <= newestStep && step > newestStep - averages.length;
        return retained && !Float.isNaN(averages[slot(step)]) ? Double.valueOf(averages[slot(step)]) : null;
    }

    void writeTo(DataOutput out) throws IOException {
        out.writeLong(newestStep);
        out.writeInt(samplesInNewest);
        for (float average : averages) {
            out.writeFloat(average);
        }
    }

    void readFrom(DataInput in) throws IOException {
        newestStep = in.readLong();
        samplesInNewest = in.readInt();
        for (int i = 0; i < averages.length; i++) {
            averages[i] = in.readFloat();
        }
    }

    private int slot(long step) {
        return Math.floorMod(step, averages.length);
    }
}
