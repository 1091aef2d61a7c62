package dev.vt.control.postgres.guest;

import static java.util.Objects.requireNonNullElse;

import dev.vt.control.postgres.replication.Replication;
import java.io.IOException;
import java.util.Locale;
import java.util.stream.Stream;

/** The form in which a member stores its role: {@code REVISION,ROLE,EPOCH,STAGE,PRIMARY,STANDBY}. It sorts by revision. */
final class Assignments {
    static final String PATTERN = "\\d{9},[a-z]+,\\d{1,9},[a-z_]+,[a-z0-9-]{1,20},[a-z0-9-]{0,20}";

    private Assignments() {}

    static String format(Replication state, String member) {
        return String.format(
                        Locale.ROOT,
                        "%09d,%s,%d,%s,%s,%s",
                        state.revision(),
                        state.roleOf(member),
                        state.epoch(),
                        state.stage(),
                        state.primary(),
                        requireNonNullElse(state.standby(), ""))
                .toLowerCase(Locale.ROOT);
    }

    /** @param text matches {@link #PATTERN} */
    static Replication parse(String text) throws IOException {
        String[] fields = text.split(",", -1);
        Replication.Stage stage = Stream.of(Replication.Stage.values())
                .filter(each -> each.name().equalsIgnoreCase(fields[3])
                        && (each == Replication.Stage.SINGLE) == fields[5].isEmpty()
                        && !fields[4].equals(fields[5]))
                .findFirst()
                .orElseThrow(() -> new IOException("the instance did not report a valid assignment"));
        return new Replication(
                Integer.parseInt(fields[0]),
                Integer.parseInt(fields[2]),
                stage,
                fields[4],
                fields[5].isEmpty() ? null : fields[5]);
    }
}
