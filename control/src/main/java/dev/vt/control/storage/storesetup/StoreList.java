package dev.vt.control.storage.storesetup;

import dev.vt.control.cluster.backupstore.StoreRecords;
import dev.vt.control.storage.volumebackup.BackupStores;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Changes the entries of {@code backup.stores}. Pure. */
final class StoreList {
    private StoreList() {}

    /** A known location retains its name, because backups refer to that. Without a given name, no other store is replaced. */
    static String nameFor(List<String> entries, String location) {
        List<String> taken = entries.stream().map(BackupStores::name).toList();
        return entries.stream()
                .filter(entry -> location(entry).equals(location))
                .map(BackupStores::name)
                .findFirst()
                .orElseGet(() -> IntStream.iterate(1, n -> n + 1)
                        .mapToObj(n -> n == 1 ? "main" : "main-" + n)
                        .filter(name -> !taken.contains(name))
                        .findFirst()
                        .orElseThrow());
    }

    static List<String> withFirst(List<String> entries, String name, String location) {
        return Stream.concat(
                        Stream.of(name + "=" + location),
                        entries.stream()
                                .filter(entry -> !BackupStores.name(entry).equals(name)))
                .toList();
    }

    static String location(String entry) {
        return BackupStores.parse(entry, StoreRecords.Credentials.NONE)
                .orElseThrow()
                .location();
    }
}
