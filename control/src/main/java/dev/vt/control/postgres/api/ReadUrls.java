package dev.vt.control.postgres.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.Topology;
import dev.vt.control.postgres.lifecycle.Services;
import dev.vt.kernel.ErrorCode;
import dev.vt.manifest.secrets.SecretBundle;
import dev.vt.manifest.secrets.SecretBytes;
import java.util.Set;
import java.util.TreeSet;

/** The URLs that lead to a database's standby. The secrets that hold one are recognized by their values. Thread-safe. */
record ReadUrls(Services services, DatabaseViews views) {
    SecretBytes url(Database database, Database.Attachment attachment) {
        return url(database, attachment, views.host(database));
    }

    /** The option makes a write fail also while the URL leads to the primary. */
    private SecretBytes url(Database database, Database.Attachment attachment, String primaryHost) {
        String password = services.databases().key(database.id()).password(attachment.role());
        String host = Topology.READ_NAME + primaryHost.substring(Database.PRIMARY_NAME.length());
        return SecretBytes.owning(("postgresql://" + attachment.role() + ":" + password + "@" + host + ":"
                        + Database.PORT + "/app?sslmode=disable&options=--default_transaction_read_only%3Don")
                .getBytes(UTF_8));
    }

    /** Returns the names of the secrets that hold the attachment's read URL. */
    Set<String> holders(Database database, Database.Attachment attachment) {
        Set<String> names = new TreeSet<>();
        try (SecretBundle bundle = services.apps().secretDelivery.bundle(attachment.envId())) {
            for (String host : views.hosts(database)) {
                try (SecretBytes url = url(database, attachment, host)) {
                    bundle.keys().stream()
                            .filter(name -> url.equals(bundle.values().get(name)))
                            .forEach(names::add);
                }
            }
        }
        return names;
    }

    /** Refuses a secret that is in use. Returns whether it does not hold the URL yet. */
    boolean check(Database database, Database.Attachment attachment, String variable, boolean replace) {
        boolean attached = variable.equals(attachment.variable())
                || services.databases().live().stream()
                        .flatMap(other -> other.clients().of(attachment.envId()).stream())
                        .anyMatch(other -> other.variable().equals(variable));
        if (attached) {
            throw DatabaseViews.refusal(
                    ErrorCode.NAME_TAKEN,
                    "the secret " + variable + " is for the primary of a database",
                    "use another name, such as --read-as DATABASE_READ_URL");
        }
        boolean isNew = !holders(database, attachment).contains(variable);
        try (SecretBundle bundle = services.apps().secretDelivery.bundle(attachment.envId())) {
            if (isNew && !replace && bundle.values().containsKey(variable)) {
                throw DatabaseViews.refusal(
                        ErrorCode.NAME_TAKEN,
                        "the environment already has the secret " + variable,
                        "add --replace to overwrite it, or give --read-as another name");
            }
        }
        return isNew;
    }
}
