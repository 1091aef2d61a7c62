package dev.vt.control.postgres.database;

import dev.vt.backup.format.FileCipher;
import dev.vt.backup.format.ResourceKey;
import dev.vt.control.crypto.masterkey.Sealing;
import java.security.SecureRandom;
import java.util.HexFormat;

/** The secret from which the passwords of a database and the keys of its backups are derived. */
public record DatabaseKey(byte[] secret) {
    /** The role for connections through a port forward. */
    public static final String ADMIN = "admin";

    /** The role with which a standby connects. */
    public static final String REPLICATOR = "vt_replicator";

    public static DatabaseKey generate(SecureRandom random) {
        byte[] secret = new byte[Sealing.KEY_BYTES];
        random.nextBytes(secret);
        return new DatabaseKey(secret);
    }

    /** Returns hexadecimal digits, which need no quoting in SQL or in a URL. */
    public String password(String role) {
        return HexFormat.of().formatHex(FileCipher.derive(secret, "password", role), 0, 20);
    }

    public ResourceKey forObject(String name) {
        return new ResourceKey(secret, name);
    }

    @Override
    public String toString() {
        return "DatabaseKey[redacted]";
    }
}
