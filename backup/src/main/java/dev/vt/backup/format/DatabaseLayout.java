package dev.vt.backup.format;

import java.util.Locale;

/** The keys of the objects of a database in a store. */
public final class DatabaseLayout {
    private DatabaseLayout() {}

    public static String root(String databaseId) {
        return "postgres/" + databaseId + "/";
    }

    public static String segment(String root, String name) {
        return root + "wal/" + name.toLowerCase(Locale.ROOT);
    }

    /** Returns the name that PostgreSQL gives to the segment in an object. */
    public static String segmentName(String object) {
        return object.substring(object.lastIndexOf('/') + 1).toUpperCase(Locale.ROOT);
    }

    public static String part(String root, String backupId, int number) {
        return root + "base/" + backupId + "/" + number;
    }
}
