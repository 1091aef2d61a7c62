package dev.vt.backup.s3;

import dev.vt.kernel.Digests;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs S3 requests with AWS Signature Version 4. Pure. */
record S3Signature(String keyId, String secret) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    /**
     * Returns the headers that authenticate a request.
     *
     * @param uri with its query encoded and sorted by name, and without a default port
     */
    Map<String, String> headers(String region, String method, URI uri, S3Body body, Instant now) {
        String time = TIME.format(now);
        List<String> scope = List.of(time.substring(0, 8), region, "s3", "aws4_request");
        SortedMap<String, String> headers = new TreeMap<>(
                Map.of("host", uri.getRawAuthority(), "x-amz-content-sha256", body.sha256(), "x-amz-date", time));
        String md5 = body.md5();
        if (md5 != null) {
            headers.put("content-md5", md5);
        }
        String names = String.join(";", headers.keySet());
        String request = String.join(
                "\n",
                method,
                uri.getRawPath(),
                Objects.requireNonNullElse(uri.getRawQuery(), ""),
                headers.entrySet().stream()
                        .map(header -> header.getKey() + ":" + header.getValue() + "\n")
                        .collect(Collectors.joining()),
                names,
                body.sha256());
        byte[] key = ("AWS4" + secret).getBytes(StandardCharsets.UTF_8);
        for (String part : scope) {
            key = hmac(key, part);
        }
        String signed = String.join(
                "\n",
                "AWS4-HMAC-SHA256",
                time,
                String.join("/", scope),
                Digests.sha256Hex(request.getBytes(StandardCharsets.UTF_8)));
        headers.put(
                "Authorization",
                "AWS4-HMAC-SHA256 Credential=" + keyId + "/" + String.join("/", scope) + ",SignedHeaders=" + names
                        + ",Signature=" + HexFormat.of().formatHex(hmac(key, signed)));
        // The HTTP client sets this one itself.
        headers.remove("host");
        return headers;
    }

    private static byte[] hmac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HMAC-SHA256", e);
        }
    }

    @Override
    public String toString() {
        return "S3Signature[redacted]";
    }
}
