package dev.vt.kernel;

/** Generates identifiers of the form {@code <prefix>_<26 characters>}. Tests use a sequential implementation. */
@FunctionalInterface
public interface IdSource {
    /** @param prefix the resource type, for example {@code env} */
    String next(String prefix);
}
