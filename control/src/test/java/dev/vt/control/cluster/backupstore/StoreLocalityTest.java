package dev.vt.control.cluster.backupstore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreLocalityTest {
    private static final List<String> MOUNTS = List.of(
            "/dev/vda / ext4 rw 0 0",
            "nas:/vt /srv/nas nfs4 rw 0 0",
            "/dev/vdb /srv/nas/disk xfs rw 0 0",
            "box: /mnt fuse.sshfs rw 0 0");

    @ParameterizedTest
    @CsvSource({
        "dir:/srv/backups, true",
        "dir:/srv/nas, false",
        "dir:/srv/nas/vt, false",
        "dir:/srv/nas2, true",
        "dir:/srv/nas/disk/vt, true",
        "dir:/mnt/vt, false",
        "s3:http://127.0.0.1:9000/vt, true",
        "s3:https://localhost/vt, true",
        "s3:https://localhost.example.com/vt, false"
    })
    void theInnermostMountDecides(String location, boolean local) {
        assertThat(StoreLocality.isLocal(location, MOUNTS)).isEqualTo(local);
    }
}
