package dev.vt.agent.pool;

import dev.vt.agent.pool.PoolException.Problem;
import dev.vt.agent.pool.ToolSandbox.Result;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Validates and converts qcow2 disks (QEMU's {@code docs/interop/qcow2}; numbers are big-endian). The files are
 * untrusted and could make a reader open files on the host, so a header that refers to another file is rejected before
 * any program sees it. Thread-safe.
 */
final class Qcow2 {
    /** The header length of version 3. The version 2 header is shorter and followed by other data. */
    static final int HEADER_BYTES = 104;

    private static final int MAGIC = 0x514649fb;
    private static final long EXTERNAL_DATA = 1L << 2;
    /**
     * The accepted incompatible features: non-zlib compression and extended L2 entries. Other bits indicate damage or
     * an unknown feature.
     */
    private static final long ACCEPTED_FEATURES = 1L << 3 | 1L << 4;

    private static final Duration CHECK_LIMIT = Duration.ofMinutes(1);
    private static final Duration UNPACK_LIMIT = Duration.ofMinutes(15);
    /** Disables format probing and backing files. */
    private static final String SOURCE =
            "json:{\"driver\":\"qcow2\",\"backing\":null,\"file\":{\"driver\":\"file\",\"filename\":\"/dev/stdin\"}}";

    private static final String TARGET =
            "json:{\"driver\":\"raw\",\"file\":{\"driver\":\"file\",\"filename\":\"/dev/stdout\"}}";
    /** The accepted exit codes of {@code qemu-img check}: no errors, and leaked clusters only. */
    private static final List<Integer> CHECK_PASSED = List.of(0, 3);
    /** The exit code if the program is not installed. */
    private static final int MISSING = 127;

    private final ToolSandbox sandbox = new ToolSandbox();
    private final String program;

    /** @param program {@code qemu-img} */
    Qcow2(String program) {
        this.program = program;
    }

    static boolean hasMagic(byte[] begin) {
        return begin.length >= Integer.BYTES && ByteBuffer.wrap(begin).getInt() == MAGIC;
    }

    /**
     * Validates the header and returns the virtual size of the disk.
     *
     * @param begin the first {@code HEADER_BYTES} of the file
     * @throws ToolException if the disk refers to other files, is encrypted or is otherwise unsupported
     */
    static long diskBytes(byte[] begin) {
        if (begin.length < HEADER_BYTES) {
            throw refused("has a truncated header: put a complete file into the image");
        }
        ByteBuffer header = ByteBuffer.wrap(begin);
        int version = header.getInt(4);
        if (version != 2 && version != 3) {
            throw refused(
                    "has version " + Integer.toUnsignedString(version) + ", not 2 or 3: convert it with qemu-img");
        }
        if (header.getLong(8) != 0) {
            throw refused("has a backing file: make it one file with qemu-img convert");
        }
        if (header.getInt(32) != 0) {
            throw refused("is encrypted: decrypt it with qemu-img convert");
        }
        long features = version == 2 ? 0 : header.getLong(72);
        if ((features & EXTERNAL_DATA) != 0) {
            throw refused("has its data in another file: make it one file with qemu-img convert");
        }
        if ((features & ~ACCEPTED_FEATURES) != 0) {
            throw refused("is damaged or too new: incompatible features 0x" + Long.toHexString(features));
        }
        long bytes = header.getLong(24);
        return bytes < 0 ? Long.MAX_VALUE : bytes;
    }

    /**
     * Converts the disk to raw format on a zeroed device of sufficient size. The header must have been validated.
     *
     * @throws ToolException if the disk is damaged
     * @throws PoolException if this node lacks the free space or the program
     */
    void unpack(Path packed, Path device) throws InterruptedException {
        // Check first: conversion succeeds on a truncated file and reads the missing part as zeros.
        Result checked = sandbox.run(packed, CHECK_LIMIT, List.of(program, "check", SOURCE));
        if (checked.status() == MISSING) {
            throw new PoolException(
                    Problem.DRIVER_ERROR,
                    "an image's disk is in qcow2, and " + program
                            + " is not installed: install the package qemu-utils");
        }
        if (!CHECK_PASSED.contains(checked.status())) {
            throw refused("is damaged or truncated: " + checked.output());
        }
        List<String> convert = List.of(program, "convert", "-n", "--target-is-zero", SOURCE, TARGET);
        Result converted = sandbox.run(packed, device, UNPACK_LIMIT, convert);
        if (converted.output().contains("error while writing")) {
            throw PoolException.failed("unpack an image's disk", new IOException(converted.output()));
        }
        if (converted.status() != 0) {
            throw refused("cannot be read: " + converted.output());
        }
    }

    private static ToolException refused(String why) {
        return new ToolException("the image's disk, in qcow2, " + why);
    }
}
