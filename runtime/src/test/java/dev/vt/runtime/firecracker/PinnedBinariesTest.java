package dev.vt.runtime.firecracker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.firecracker.fake.FakeInstallation;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PinnedBinariesTest {
    @TempDir
    Path directory;

    private FakeInstallation installed;

    @BeforeEach
    void install() throws Exception {
        installed = FakeInstallation.in(directory);
    }

    private PinnedBinaries open() {
        return PinnedBinaries.open(FirecrackerDriverTest.config(directory, installed, directory));
    }

    private void assertRefused(String sentence) {
        assertThatThrownBy(this::open)
                .isInstanceOf(VmDriverException.class)
                .hasMessageContaining(sentence)
                .hasMessageNotContaining("\n");
    }

    @Test
    void runsAPrivateCopyOfTheVerifiedBinaries() throws Exception {
        PinnedBinaries binaries = open();
        assertThat(binaries.version()).isEqualTo("1.17.0");
        assertThat(binaries.firecracker())
                .hasSameBinaryContentAs(installed.binaries().resolve("firecracker"));
        assertThat(binaries.firecracker().getParent()).isNotEqualTo(installed.binaries());
        assertThat(binaries.jailer()).isExecutable();
    }

    @Test
    void aMissingProgramIsNamed() throws Exception {
        Files.delete(installed.binaries().resolve("jailer"));
        assertRefused("binaries/jailer does not exist");
    }

    @Test
    void withoutPinsNothingRuns() throws Exception {
        Files.delete(installed.pins());
        assertRefused("pins does not exist, so no version of Firecracker may run");
    }

    @Test
    void aProgramThatIsNotListedIsNamedWithItsHash() throws Exception {
        Path program = installed.binaries().resolve("firecracker");
        Files.writeString(program, "#!/bin/sh\nexec evil\n");
        assertRefused("has SHA-256 " + FakeInstallation.hash(program) + ", which ");
    }

    @Test
    void theJailerIsTheOneOfTheSameLine() throws Exception {
        Files.writeString(installed.binaries().resolve("jailer"), "#!/bin/sh\nexec evil\n");
        assertRefused("lists for Firecracker 1.17.0");
    }

    @Test
    void versionsWithoutNetworkOverridesAreTooOld() throws Exception {
        Files.writeString(installed.pins(), Files.readString(installed.pins()).replace("v1.17.0", "1.11.2"));
        assertRefused("Firecracker 1.11.2 is older than 1.12");
    }

    @Test
    void aMalformedLineRejectsThePinsFile() throws Exception {
        Files.writeString(installed.pins(), "latest\n" + Files.readString(installed.pins()));
        assertRefused("has a line that is not VERSION SHA256 SHA256");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.16.0", "v1.16.1", "1.16.1-dirty", "1.16"})
    void versionsThatLoseVsockAfterAPauseAreRefused(String version) throws Exception {
        Files.writeString(installed.pins(), Files.readString(installed.pins()).replace("v1.17.0", version));
        assertRefused("lose the connection to the guest after a snapshot; install and pin Firecracker 1.15");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.15.1", "1.16.2", "1.16.10"})
    void versionsNextToTheBrokenOnesAreAccepted(String version) throws Exception {
        Files.writeString(installed.pins(), Files.readString(installed.pins()).replace("v1.17.0", version));
        assertThat(open().version()).isEqualTo(version);
    }
}
