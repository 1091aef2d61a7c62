package dev.vt.control.postgres.database;

import dev.vt.control.cluster.backup.BackupKey;
import dev.vt.control.crypto.masterkey.Sealing;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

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
        return HexFormat.of().formatHex(derive("password", role), 0, 20);
    }

    /** Each object has its own key, so the store cannot pass one off as another. */
    public BackupKey forObject(String name) {
        return new BackupKey.Raw(derive("object", name));
    }

    private byte[] derive(String purpose, String name) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret, "HmacSHA256"));
            return mac.doFinal(Sealing.context(purpose, name));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has HmacSHA256", e);
        }
    }

    @Override
    public String toString() {
        return "DatabaseKey[redacted]";
    }
}
