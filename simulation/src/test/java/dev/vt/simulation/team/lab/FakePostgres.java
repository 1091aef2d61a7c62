package dev.vt.simulation.team.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.control.postgres.guest.PostgresInstance;
import dev.vt.runtime.sim.GuestScript;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Answers the leader's database tasks as a healthy, idle PostgreSQL would. It stores no data. */
record FakePostgres(Clock clock) implements GuestScript.Programs {
    private static final String SEGMENT = "000000010000000000000001";
    private static final byte[] WAL = new byte[PostgresInstance.SEGMENT_BYTES];

    @Override
    public Optional<byte[]> run(List<String> argv) {
        int script = Math.max(argv.indexOf("tasks.sh"), argv.indexOf("administration.sh"));
        if (script < 0) {
            return argv.getLast().equals("health") ? Optional.of(new byte[0]) : Optional.empty();
        }
        String task = argv.get(script + 1);
        return Optional.of(
                task.equals("segment") ? WAL : output(task, argv.getLast()).getBytes(UTF_8));
    }

    private String output(String task, String argument) {
        String position = "time %d\nlast_segment %s\n"
                .formatted(ChronoUnit.MICROS.between(Instant.EPOCH, clock.instant()), SEGMENT);
        return switch (task) {
            case "exists" -> "no";
            case "settings" -> "revision " + argument;
            case "activity" -> "{\"connections\":0,\"max_connections\":100,\"sessions\":[],\"largest_tables\":[]}";
            case "status" -> position + "version 17.0\nfree_kb 900000";
            case "archive" -> position;
            case "cut" -> position + "segment " + SEGMENT;
            case "base_backup", "dump" -> "data";
            case "assign" ->
                "assignment " + argument + "\nunchanged_seconds 1\npeer_silent_seconds 0\nfact contacted\n"
                        + facts(argument.split(",")[1]);
            default -> "";
        };
    }

    private static String facts(String role) {
        return switch (role) {
            case "solo", "sync" -> "fact serving\nfact synced\nlag_bytes 0";
            case "follow" -> "fact following";
            case "stop" -> "fact stopped";
            default -> "";
        };
    }
}
