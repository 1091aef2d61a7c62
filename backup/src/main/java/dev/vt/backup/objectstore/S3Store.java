package dev.vt.backup.objectstore;

import dev.vt.api.node.BackupStore;
import dev.vt.backup.s3.S3Body;
import dev.vt.backup.s3.S3Client;
import dev.vt.backup.s3.S3Client.RefusedException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** A store in an S3 bucket. */
final class S3Store implements ObjectStore {
    /** A larger object is uploaded in parts. S3 accepts at most 5 GiB in one request, and a retry repeats only one part. */
    static final long MAX_SINGLE_UPLOAD = 64 << 20;

    private static final int MIN_PART_BYTES = 16 << 20;
    private static final int MAX_PARTS = 10_000;
    private static final int MAX_PAGES = 10_000;

    private final S3Client client;
    private final String prefix;

    S3Store(BackupStore store, Clock clock, S3Client.Timing timing) throws IOException {
        String folder = Objects.requireNonNullElse(store.prefix(), "").replaceAll("/+$", "");
        this.prefix = folder.isEmpty() ? "" : folder + "/";
        this.client = new S3Client(store, clock, timing);
    }

    @Override
    public void put(String key, Path content) throws IOException {
        String path = path(key);
        if (Files.size(content) <= MAX_SINGLE_UPLOAD) {
            client.send("PUT", path, S3Body.of(content));
            return;
        }
        Element started = parse(client.send("POST", path + "?uploads=", S3Body.NONE), "InitiateMultipartUploadResult");
        String upload = "uploadId=" + encode(text(started, "UploadId"));
        try {
            S3Body parts = uploadParts(path, upload, content);
            // This request can fail with status 200, which only the root element shows.
            parse(client.send("POST", path + "?" + upload, parts), "CompleteMultipartUploadResult");
        } catch (IOException e) {
            try {
                client.send("DELETE", path + "?" + upload, S3Body.NONE);
            } catch (IOException abort) {
                e.addSuppressed(abort);
            }
            throw e;
        }
    }

    /** Returns the list of parts that completes the upload. */
    private S3Body uploadParts(String path, String upload, Path content) throws IOException {
        long size = Files.size(content);
        int partBytes = Math.toIntExact(Math.max(MIN_PART_BYTES, Math.ceilDiv(size, MAX_PARTS)));
        StringBuilder parts = new StringBuilder();
        try (InputStream in = Files.newInputStream(content)) {
            for (int number = 1; number <= Math.ceilDiv(size, partBytes); number++) {
                String etag = client.send(
                                "PUT",
                                path + "?partNumber=" + number + "&" + upload,
                                S3Body.of(in.readNBytes(partBytes)))
                        .headers()
                        .firstValue("ETag")
                        .orElseThrow(() -> new IOException("the store returned no ETag for a part of an upload"));
                parts.append("<Part><PartNumber>" + number + "</PartNumber><ETag>" + escape(etag) + "</ETag></Part>");
            }
        }
        return xml("<CompleteMultipartUpload>" + parts + "</CompleteMultipartUpload>");
    }

    @Override
    public boolean get(String key, Path target) throws IOException {
        try {
            client.download(path(key), target);
            return true;
        } catch (RefusedException e) {
            if (!e.isNotFound()) {
                throw e;
            }
            return false;
        }
    }

    @Override
    public List<Entry> list(String keyPrefix) throws IOException {
        String query = "list-type=2&prefix=" + encode(prefix + keyPrefix);
        List<Entry> entries = new ArrayList<>();
        String continuation = "";
        for (int page = 0; page < MAX_PAGES; page++) {
            Element result = parse(client.send("GET", "?" + continuation + query, S3Body.NONE), "ListBucketResult");
            NodeList contents = result.getElementsByTagName("Contents");
            for (int i = 0; i < contents.getLength(); i++) {
                entries.add(entry((Element) contents.item(i)));
            }
            if (!text(result, "IsTruncated").equals("true")) {
                entries.sort(Comparator.comparing(Entry::key));
                return entries;
            }
            String token = text(result, "NextContinuationToken");
            if (token.isEmpty()) {
                throw new IOException("the store does not support ListObjectsV2");
            }
            continuation = "continuation-token=" + encode(token) + "&";
        }
        throw new IOException("the list of objects has more than " + MAX_PAGES + " pages");
    }

    private Entry entry(Element object) throws IOException {
        try {
            return new Entry(
                    text(object, "Key").substring(prefix.length()), Instant.parse(text(object, "LastModified")));
        } catch (DateTimeParseException | IndexOutOfBoundsException e) {
            throw new IOException("the store returned an invalid list of objects", e);
        }
    }

    @Override
    public void delete(String key) throws IOException {
        try {
            client.send("DELETE", path(key), S3Body.NONE);
        } catch (RefusedException e) {
            if (!e.isNotFound()) {
                throw e;
            }
        }
    }

    private String path(String key) {
        return encode(prefix + key).replace("%2F", "/");
    }

    /** Checks the root element, so that the page of a proxy cannot pass as an empty list. */
    private static Element parse(HttpResponse<byte[]> response, String root) throws IOException {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            DocumentBuilder builder = factory.newDocumentBuilder();
            builder.setErrorHandler(new DefaultHandler());
            Element found =
                    builder.parse(new ByteArrayInputStream(response.body())).getDocumentElement();
            if (!found.getTagName().equals(root)) {
                throw new IOException("the store returned " + found.getTagName() + " instead of " + root);
            }
            return found;
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("the store returned an invalid " + root, e);
        }
    }

    private static S3Body xml(String document) {
        return S3Body.of(document.getBytes(StandardCharsets.UTF_8));
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }

    private static String text(Element parent, String name) {
        NodeList found = parent.getElementsByTagName(name);
        return found.getLength() == 0 ? "" : found.item(0).getTextContent();
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    @Override
    public void close() {
        client.close();
    }
}
