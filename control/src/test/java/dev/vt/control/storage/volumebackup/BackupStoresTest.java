package dev.vt.control.storage.volumebackup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.node.BackupStore;
import dev.vt.control.cluster.backupstore.StoreRecords;
import dev.vt.manifest.secrets.SecretBundle;
import dev.vt.manifest.secrets.SecretBundle.Result;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Parsing of the configured backup stores and their credentials. */
class BackupStoresTest {
    private static final List<String> LINES = List.of(
            "main=dir:/srv/vt-backups",
            "cold-1=s3:https://s3.example.com:9000/vt/prod/1 env_a",
            "aws=s3:https://s3.eu-west-1.amazonaws.com/vt env_a",
            "dots=s3:https://s3.eu-west-1.amazonaws.com/backups.example.com env_a",
            "open=s3:http://[::1]:9000/vt");

    private final BackupStores stores =
            new BackupStores(() -> LINES, BackupStoresTest::secrets, _ -> StoreRecords.Credentials.NONE, () -> false);

    private static SecretBundle secrets(String env) {
        assertThat(env).isEqualTo("env_a");
        String file = SecretBundle.HEADER
                + "\nCOLD_1_ACCESS_KEY_ID=id\nCOLD_1_SECRET_ACCESS_KEY=secret\nAWS_REGION=eu-west-1\nACCESS_KEY_ID=other\n";
        return switch (SecretBundle.parse(file.getBytes(StandardCharsets.UTF_8))) {
            case Result.Accepted(SecretBundle bundle) -> bundle;
            case Result.Rejected rejected -> throw new AssertionError(rejected);
        };
    }

    private BackupStore open(String name) {
        return stores.open(name).orElseThrow();
    }

    @Test
    void theFirstGetsNewBackupsAndAllAreRead() {
        assertThat(stores.first()).contains("main");
        assertThat(open("main").path()).isEqualTo("/srv/vt-backups");
        assertThat(stores.open("gone")).isEmpty();
    }

    @Test
    void anS3StoreHasTheSecretsOfItsName() {
        BackupStore cold = open("cold-1");
        assertThat(cold.endpoint()).isEqualTo("https://s3.example.com:9000");
        assertThat(cold.bucket()).isEqualTo("vt");
        assertThat(cold.prefix()).isEqualTo("prod/1");
        assertThat(cold.accessKeyId()).isEqualTo("id");
        assertThat(cold.secretAccessKey()).isEqualTo("secret");
        assertThat(cold.region()).isNull();
        assertThat(cold.pathStyle()).isTrue();
        assertThat(open("aws").accessKeyId()).isNull();
        assertThat(open("aws").region()).isEqualTo("eu-west-1");
        assertThat(open("aws").pathStyle()).isFalse();
        assertThat(open("dots").pathStyle()).isTrue();
        assertThat(open("open").bucket()).isEqualTo("vt");
    }
}
