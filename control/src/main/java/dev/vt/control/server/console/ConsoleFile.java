package dev.vt.control.server.console;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.zip.GZIPOutputStream;

/** One file of the console, as is and compressed. */
record ConsoleFile(String mediaType, byte[] plain, byte[] gzipped) {
    private static final Map<String, String> MEDIA_TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "json", "application/json",
            "wasm", "application/wasm",
            "svg", "image/svg+xml",
            "png", "image/png",
            "ico", "image/x-icon",
            "woff", "font/woff",
            "woff2", "font/woff2");

    static ConsoleFile of(String name, byte[] content) {
        String extension = name.substring(name.lastIndexOf('.') + 1);
        return new ConsoleFile(MEDIA_TYPES.getOrDefault(extension, "application/octet-stream"), content, gzip(content));
    }

    /** Returns false for tiny files and for formats that are already compressed. */
    boolean compresses() {
        return gzipped.length < plain.length;
    }

    private static byte[] gzip(byte[] content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(content);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot compress a console file", e);
        }
        return bytes.toByteArray();
    }
}
