package dev.vt.control.iam.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.HttpMethod;
import dev.vt.control.framework.http.PageRequest;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Gives each query parameter of each list a value that matches nothing, with the resources of {@link PermissionsMatrixTest}. */
record QueryMatrix(TestServer server, Map<String, String> ids) {
    /** Returns the parameters that were neither refused nor emptied their list. An empty list tests only its paging. */
    List<String> ignored() throws IOException {
        List<String> ignored = new ArrayList<>();
        int tested = 0;
        for (Endpoint endpoint : server.control().endpoints()) {
            String path = PermissionsMatrixTest.path(endpoint, ids);
            if (endpoint.method() != HttpMethod.GET
                    || endpoint.parameters().isEmpty()
                    || path.matches(".*/(stream|export)")) {
                continue;
            }
            TestReply all = get(path);
            for (String name : endpoint.parameters()) {
                boolean paging = PageRequest.PARAMETERS.contains(name);
                if (all.status() == 200 && (paging || hasItems(all))) {
                    tested++;
                    TestReply reply = get(path + "?" + name + "=absent");
                    assertThat(reply.status()).as(reply.toString()).isIn(200, 400, 404, 422);
                    if (reply.status() == 200 && (paging || hasItems(reply))) {
                        ignored.add(endpoint.operation() + " " + name);
                    }
                }
            }
        }
        assertThat(tested).isGreaterThan(250);
        return ignored;
    }

    /** Skips the check against the contract, which the placeholder IDs of the sample events would fail. */
    private TestReply get(String path) throws IOException {
        HttpResponse<InputStream> response = server.operator().stream(path, "application/json");
        try (InputStream body = response.body()) {
            return new TestReply(response.statusCode(), response.headers(), body.readAllBytes());
        }
    }

    private static boolean hasItems(TestReply reply) {
        return reply.header("Content-Type").startsWith("application/json")
                && !reply.json().path("items").isEmpty();
    }
}
