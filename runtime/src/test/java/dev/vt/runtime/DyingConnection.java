package dev.vt.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.BooleanSupplier;

/** A connection that simulates a driver crash before the first write at which a condition holds. */
record DyingConnection(ByteChannelPair alive, BooleanSupplier condition, VmDriver driver) implements ByteChannelPair {
    @Override
    public InputStream input() {
        return alive.input();
    }

    @Override
    public OutputStream output() {
        OutputStream out = alive.output();
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                if (condition.getAsBoolean()) {
                    driver.close();
                    alive.close();
                    throw new IOException("this process is dead");
                }
                out.write(bytes, from, length);
            }
        };
    }

    @Override
    public void close() throws IOException {
        alive.close();
    }
}
