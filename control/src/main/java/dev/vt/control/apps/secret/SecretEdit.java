package dev.vt.control.apps.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.manifest.secrets.SecretBundle;
import dev.vt.manifest.secrets.SecretBytes;
import dev.vt.manifest.secrets.SecretFinding;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes the new content of a secret bundle, and compares contents. Pure, except that it wipes temporary values. */
final class SecretEdit {
    /** @param same names whose values are equal in both */
    record Comparison(List<String> added, List<String> removed, List<String> changed, List<String> same) {
        /** Returns the added, removed and changed names, sorted. */
        List<String> different() {
            return Stream.of(added, removed, changed)
                    .flatMap(List::stream)
                    .sorted()
                    .toList();
        }
    }

    private SecretEdit() {}

    /** Returns a bundle with exactly these values. */
    static SecretBundle replaced(Map<String, @Nullable SecretBytes> values) {
        Map<String, SecretBytes> copy = new TreeMap<>();
        values.forEach((key, value) -> {
            if (value != null) {
                copy.put(key, SecretBytes.copyOf(value.reveal()));
            }
        });
        return accepted(copy);
    }

    /** Returns the old values with these applied; a null value removes the variable. */
    static SecretBundle patched(SecretBundle old, Map<String, @Nullable SecretBytes> values) {
        Map<String, @Nullable SecretBytes> merged = new TreeMap<>(old.values());
        merged.putAll(values);
        return replaced(merged);
    }

    static boolean contains(@Nullable SecretBytes value, String text) {
        return value != null && indexOf(value.reveal(), text.getBytes(UTF_8), 0) >= 0;
    }

    /** Returns the old values with each occurrence of a text replaced. */
    static SecretBundle substituted(SecretBundle old, Map<String, String> replacements) {
        Map<String, SecretBytes> values = new TreeMap<>();
        old.values().forEach((key, value) -> values.put(key, SecretBytes.copyOf(value.reveal())));
        replacements.forEach((from, to) ->
                values.replaceAll((_, value) -> substituted(value, from.getBytes(UTF_8), to.getBytes(UTF_8))));
        return accepted(values);
    }

    /** Takes ownership of the value. */
    private static SecretBytes substituted(SecretBytes value, byte[] from, byte[] to) {
        SecretBytes result = value;
        for (int at = indexOf(result.reveal(), from, 0); at >= 0; at = indexOf(result.reveal(), from, at + to.length)) {
            try (SecretBytes previous = result) {
                int rest = previous.size() - at - from.length;
                result = SecretBytes.owning(ByteBuffer.allocate(at + to.length + rest)
                        .put(previous.reveal(), 0, at)
                        .put(to)
                        .put(previous.reveal(), at + from.length, rest)
                        .array());
            }
        }
        return result;
    }

    private static int indexOf(byte[] bytes, byte[] part, int start) {
        return IntStream.rangeClosed(start, bytes.length - part.length)
                .filter(at -> Arrays.equals(bytes, at, at + part.length, part, 0, part.length))
                .findFirst()
                .orElse(-1);
    }

    static Comparison compare(SecretBundle before, SecretBundle after) {
        Comparison out = new Comparison(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        Set<String> names = new TreeSet<>(before.values().keySet());
        names.addAll(after.values().keySet());
        for (String name : names) {
            SecretBytes old = before.values().get(name);
            SecretBytes now = after.values().get(name);
            if (old == null) {
                out.added().add(name);
            } else if (now == null) {
                out.removed().add(name);
            } else if (old.equals(now)) {
                out.same().add(name);
            } else {
                out.changed().add(name);
            }
        }
        return out;
    }

    /** @throws ProblemException {@code secrets_invalid} with all findings */
    private static SecretBundle accepted(Map<String, SecretBytes> values) {
        return switch (SecretBundle.of(values)) {
            case SecretBundle.Result.Accepted(SecretBundle bundle) -> bundle;
            case SecretBundle.Result.Rejected(List<SecretFinding> findings) ->
                throw new ProblemException(problem(findings));
        };
    }

    private static Problem problem(List<SecretFinding> findings) {
        List<Map<String, Object>> errors = new ArrayList<>();
        for (SecretFinding finding : findings) {
            Map<String, Object> error = new LinkedHashMap<>();
            error.put("code", finding.code().code());
            error.put("path", finding.key() == null ? "" : finding.key());
            error.put("message", finding.message());
            errors.add(error);
        }
        SecretFinding first = findings.getFirst();
        String subject = first.key() == null ? "the set " : first.key() + " ";
        return Problem.of(ErrorCode.SECRETS_INVALID, subject + first.message()).withDetails(Map.of("errors", errors));
    }
}
