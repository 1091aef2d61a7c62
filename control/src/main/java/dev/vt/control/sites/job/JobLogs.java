package dev.vt.control.sites.job;

import dev.vt.control.cluster.config.section.SitesSection;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.SideRecord;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Stores the logs of jobs as numbered chunks in side records, which every server has and which expire. Thread-safe. */
final class JobLogs {
    /** The position of a chunk. */
    record Cursor(int attempt, int index) {
        static final Cursor START = new Cursor(1, 0);
        private static final Pattern FORM = Pattern.compile("(\\d{1,3})\\.(\\d{1,7})");

        static Cursor parse(String text) {
            Matcher parts = FORM.matcher(text);
            if (!parts.matches()) {
                throw new ProblemException(
                        Problem.of(ErrorCode.CURSOR_INVALID, "the cursor is not from the log of a job"));
            }
            return new Cursor(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)));
        }

        String text() {
            return attempt + "." + index;
        }
    }

    /** @param atEnd whether the entries are all that have been stored */
    record Page(List<LogEntry> entries, Cursor next, boolean atEnd) {}

    private record Chunk(List<LogEntry> entries) {}

    private static final String KIND = "job_log";

    private final StateReader state;
    private final Supplier<SitesSection> config;

    JobLogs(StateReader state, Supplier<SitesSection> config) {
        this.state = state;
        this.config = config;
    }

    void put(Draft draft, String jobId, Cursor position, List<LogEntry> entries) {
        byte[] content = Json.bytes(RecordJson.write(new Chunk(entries)));
        draft.side(new SideOperation.Put(
                KIND,
                key(jobId, position),
                content,
                draft.now().plus(config.get().jobLogs())));
    }

    /** Reads whole chunks until it has {@code limit} entries. */
    Page read(Job job, Cursor from, int limit) {
        List<LogEntry> entries = new ArrayList<>();
        Cursor next = from;
        while (entries.size() < limit) {
            Optional<SideRecord> chunk = state.side(KIND, key(job.id(), next));
            if (chunk.isPresent()) {
                entries.addAll(RecordJson.read(Json.parse(chunk.get().content()), Chunk.class)
                        .entries());
                next = new Cursor(next.attempt(), next.index() + 1);
            } else if (next.attempt() < job.attempt()) {
                next = new Cursor(next.attempt() + 1, 0);
            } else {
                return new Page(entries, next, true);
            }
        }
        return new Page(entries, next, false);
    }

    private static String key(String jobId, Cursor position) {
        return jobId + "/" + position.text();
    }
}
