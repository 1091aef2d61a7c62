package dev.vt.control.reference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.cluster.config.ConfigReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Checks the generated pages against the code. {@code -Dvt.golden.write=true} rewrites them. */
class ReferencePagesTest {
    @Test
    void theManifestReferenceIsCurrent() throws IOException {
        check("vt-toml.md", ManifestReference.markdown());
    }

    @Test
    void theProjectFileReferenceIsCurrent() throws IOException {
        check("vt-project-toml.md", ManifestReference.projectFile());
    }

    @Test
    void theHttpReferenceIsCurrent() throws IOException {
        check("http-api.md", HttpReference.markdown());
    }

    @Test
    void theGrpcReferenceIsCurrent() throws IOException {
        check("grpc.md", GrpcReference.markdown());
    }

    @Test
    void theConfigurationReferenceIsCurrent() throws IOException {
        check("configuration.md", ConfigReference.markdown());
    }

    @Test
    void theErrorReferenceIsCurrentAndExplainsEveryCode() throws IOException {
        String markdown = ErrorReference.markdown(Files.readString(page("errors.md")));
        check("errors.md", markdown);
        assertThat(markdown.lines().filter(line -> line.endsWith("|  |")))
                .as("write the meaning of these codes in docs/reference/errors.md")
                .isEmpty();
    }

    private static Path page(String name) {
        return Page.ROOT.resolve("docs/reference").resolve(name);
    }

    private static void check(String name, String markdown) throws IOException {
        if (Boolean.getBoolean("vt.golden.write")) {
            Files.writeString(page(name), markdown);
        }
        assertThat(page(name)).as("rewrite it with -Dvt.golden.write=true").hasContent(markdown);
    }
}
