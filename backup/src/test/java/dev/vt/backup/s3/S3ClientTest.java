package dev.vt.backup.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.api.node.BackupStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class S3ClientTest {
    @TempDir
    Path temp;

    private static S3Client open(BackupStore store) throws IOException {
        return new S3Client(store, Clock.systemUTC(), S3Client.Timing.DEFAULT);
    }

    @ParameterizedTest
    @EnumSource
    void theRegionIsDiscoveredOnceAndUploadsSatisfyObjectLock(MockBucket.Provider provider) throws IOException {
        try (MockBucket bucket = new MockBucket(provider);
                S3Client client = open(bucket.store("backups", null))) {
            client.send("PUT", "a", S3Body.of(Files.writeString(temp.resolve("a"), "content")));
            client.send("PUT", "b", S3Body.of(new byte[] {1, 2}));
            client.download("a", temp.resolve("copy"));
            assertThat(temp.resolve("copy")).hasContent("content");
            assertThat(bucket.requests())
                    .containsExactly("PUT /backups/a", "PUT /backups/a", "PUT /backups/b", "GET /backups/a");
        }
    }

    @Test
    void aWrongRegionIsCorrectedAndAMissingBucketIsNamed() throws IOException {
        try (MockBucket bucket = new MockBucket(MockBucket.Provider.GARAGE);
                S3Client client = open(bucket.store("backups", "eu-west-1"));
                S3Client misspelled = open(bucket.store("bakups", null))) {
            assertThat(client.probe("prod/")).isEqualTo(MockBucket.REGION);
            assertThatThrownBy(() -> misspelled.probe("prod/")).hasMessageStartingWith("bucket bakups does not exist");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "s3.amazonaws.com, us-east-1, s3.eu-north-1.amazonaws.com",
        "s3-us-west-2.amazonaws.com, us-west-2, s3.eu-north-1.amazonaws.com",
        "s3.dualstack.us-gov-west-1.amazonaws.com:443, us-gov-west-1, s3.dualstack.eu-north-1.amazonaws.com",
        "s3-accelerate.amazonaws.com, us-east-1, s3-accelerate.amazonaws.com",
        "s3.fr-par.scw.cloud, us-east-1, s3.fr-par.scw.cloud"
    })
    void onlyARegionalEndpointOfAwsFollowsTheRegion(String endpoint, String guessed, String moved) {
        S3Location location = S3Location.of(
                new BackupStore("main", "s3", null, "https://" + endpoint, null, "a.b", "", true, "id", "key", null));
        assertThat(location.region()).isEqualTo(guessed);
        assertThat(location.in("eu-north-1").url()).isEqualTo("https://" + moved + "/a.b/");
    }
}
