package dev.vt.control.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.eventlog.Projection;
import dev.vt.eventlog.ProjectionSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A table belongs to the package of its projection. Other packages read it through that package's facade, not with SQL. */
class TableOwnershipTest {
    private static final Path SOURCES = Path.of("src/main/java");
    private static final Pattern COMMENT = Pattern.compile("/\\*.*?\\*/", Pattern.DOTALL);
    private static final Pattern TABLE =
            Pattern.compile("(?:\\b(?:FROM|JOIN|UPDATE|INTO)\\s+|ListQuery\\.of\\(\\s*\")([a-z_0-9]+)");

    /**
     * The one exception. Authentication runs on every request, so it joins tokens with users, and members with orgs, instead of making a round
     * trip for each. The packages that own those tables also import {@code iam.auth}, so calling their facades would create cycles.
     */
    private static final Set<String> AUTHENTICATOR_TABLES =
            Set.of("tokens", "users", "org_members", "orgs", "service_principals");

    @Test
    void onlyTheOwningPackageNamesATable() throws IOException {
        Map<String, String> owners = owners();
        Set<String> foreign = new TreeSet<>();
        int own = 0;
        for (Path source : sources()) {
            String reader = SOURCES.relativize(source.getParent()).toString().replace('/', '.');
            Matcher table =
                    TABLE.matcher(COMMENT.matcher(Files.readString(source)).replaceAll(""));
            while (table.find()) {
                String owner = owners.get(table.group(1));
                if (reader.equals(owner)) {
                    own++;
                } else if (owner != null && !isException(source, table.group(1))) {
                    foreign.add(source.getFileName() + " reads " + table.group(1) + " of " + owner);
                }
            }
        }

        assertThat(own).as("queries that the scan recognized").isGreaterThan(100);
        assertThat(String.join("\n", foreign)).isEmpty();
    }

    private static boolean isException(Path source, String table) {
        return source.endsWith("iam/auth/TokenAuthenticator.java") && AUTHENTICATOR_TABLES.contains(table);
    }

    private static Map<String, String> owners() {
        ProjectionSet projections = Catalogue.of(Path.of("unused")).projections();
        Map<String, String> owners = new HashMap<>();
        for (List<Projection> kind : List.of(projections.core(), projections.derived())) {
            for (Projection projection : kind) {
                projection
                        .tables()
                        .forEach(table ->
                                owners.put(table.name(), projection.getClass().getPackageName()));
            }
        }
        return owners;
    }

    private static List<Path> sources() throws IOException {
        try (Stream<Path> files = Files.walk(SOURCES)) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        }
    }
}
