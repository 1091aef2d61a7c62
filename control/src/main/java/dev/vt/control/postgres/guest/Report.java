package dev.vt.control.postgres.guest;

import dev.vt.control.postgres.replication.MemberReport;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The output of a task: one {@code name value} pair per line. Each accessor checks its value. */
public final class Report {
    private static final String SEGMENT = "[0-9A-F]{24}";
    private static final String NUMBER = "\\d{1,16}";

    private final Map<String, List<String>> values = new HashMap<>();

    Report(String text) {
        text.lines()
                .map(line -> line.split(" ", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair ->
                        values.computeIfAbsent(pair[0], _ -> new ArrayList<>()).add(pair[1]));
    }

    private String one(String name, String pattern) throws IOException {
        List<String> found = values.getOrDefault(name, List.of());
        if (found.size() != 1 || !found.getFirst().matches(pattern)) {
            throw new IOException("the instance did not report a valid " + name);
        }
        return found.getFirst();
    }

    public Instant time() throws IOException {
        return Instant.EPOCH.plus(Long.parseLong(one("time", NUMBER)), ChronoUnit.MICROS);
    }

    /** Returns the id of the last transaction that was committed since the server started, or 0. */
    public long lastCommitId() throws IOException {
        return values.containsKey("last_commit") ? Long.parseLong(one("last_commit", NUMBER)) : 0;
    }

    public String lastSegment() throws IOException {
        return one("last_segment", SEGMENT);
    }

    /** Returns the finished segments that are not stored yet, oldest first. */
    public List<String> pendingSegments() {
        return values.getOrDefault("segment", List.of()).stream()
                .filter(name -> name.matches(SEGMENT))
                .sorted()
                .toList();
    }

    public String version() throws IOException {
        return one("version", "[0-9a-z.]{1,20}");
    }

    public long freeBytes() throws IOException {
        return Long.parseLong(one("free_kb", "\\d{1,12}")) << 10;
    }

    public boolean readOnly() {
        return values.containsKey("read_only");
    }

    public boolean asciiSearch() {
        return values.containsKey("ascii_search");
    }

    /** Whether PostgreSQL deletes WAL without waiting for the store. */
    public boolean discardsWal() {
        return values.containsKey("discards_wal");
    }

    /** Returns the oldest segment that a primary retains for the store, or {@code none}. */
    Optional<String> retainFrom() {
        return optional("retain_from", SEGMENT + "|none");
    }

    public MemberReport member() throws IOException {
        List<String> facts = values.getOrDefault("fact", List.of());
        return new MemberReport(
                Assignments.parse(one("assignment", Assignments.PATTERN)),
                Stream.of(MemberReport.Fact.values())
                        .filter(fact -> facts.contains(fact.name().toLowerCase(Locale.ROOT)))
                        .collect(Collectors.toSet()),
                Duration.ofSeconds(Long.parseLong(one("unchanged_seconds", NUMBER))),
                Duration.ofSeconds(Long.parseLong(one("peer_silent_seconds", NUMBER))),
                values.containsKey("lag_bytes") ? Long.valueOf(one("lag_bytes", NUMBER)) : null);
    }

    /** Returns what {@code ALTER SYSTEM} has stored on a primary, in Base64. */
    public Optional<String> settings() {
        return optional("settings", "[A-Za-z0-9+/=]{1,16000}");
    }

    /** Returns why a standby cannot copy the data. */
    public Optional<String> error() {
        return optional("error", "\\P{Cc}{1,500}");
    }

    private Optional<String> optional(String name, String pattern) {
        return values.getOrDefault(name, List.of()).stream()
                .filter(value -> value.matches(pattern))
                .findFirst();
    }
}
