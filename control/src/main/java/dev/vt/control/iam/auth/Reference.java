package dev.vt.control.iam.auth;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.HttpMethod;
import dev.vt.control.framework.http.Signature;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The id of a resource in a request, with the name of its parameter or field. */
public record Reference(String field, String id) {
    private static final JsonFactory JSON = new JsonFactory();
    private static final Pattern ID = Pattern.compile("[a-z]+_[0-9a-z]{26}");

    private static final int MAX_ID_FIELDS = 16;

    /** Returns all ids below the org that a call names, starting with those in its path. */
    public static List<Reference> allOf(Call call) {
        Stream<Reference> inPath = call.endpoint().path().segments().stream()
                .filter(segment -> segment.endsWith("_id}") && !segment.equals("{org_id}"))
                .map(segment -> segment.substring(1, segment.length() - 1))
                .map(name -> new Reference(name, call.pathParameter(name)));
        return Stream.concat(inPath, inQueryAndBody(call).stream()).toList();
    }

    static List<Reference> inQueryAndBody(Call call) {
        Endpoint endpoint = call.endpoint();
        Stream<Reference> inQuery = endpoint.parameters().stream()
                .flatMap(name -> call.parameters(name).stream().map(value -> new Reference("?" + name, value)));
        boolean binary =
                endpoint.signature() instanceof Signature signature && signature.kind() == Signature.Kind.UPLOAD;
        List<Reference> inBody = endpoint.method() == HttpMethod.GET || binary ? List.of() : idFields(call.bodyBytes());
        return Stream.concat(inQuery, inBody.stream())
                .filter(each -> ID.matcher(each.id()).matches())
                .toList();
    }

    /** Reads the top-level fields named {@code *_id}. It builds no tree, because other fields may hold secrets. */
    private static List<Reference> idFields(byte[] body) {
        List<Reference> found = new ArrayList<>();
        try (JsonParser parser = JSON.createParser(body)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return found;
            }
            for (String field = parser.nextFieldName(); field != null; field = parser.nextFieldName()) {
                if (parser.nextToken() == JsonToken.VALUE_STRING && field.endsWith("_id")) {
                    found.add(new Reference(field, parser.getText()));
                }
                parser.skipChildren();
                if (found.size() > MAX_ID_FIELDS) {
                    throw new ProblemException(Problem.of(ErrorCode.INVALID_ARGUMENT, "the body has too many fields"));
                }
            }
            return found;
        } catch (IOException e) {
            // A handler that reads this body refuses it, and reports the position of the error.
            return found;
        }
    }
}
