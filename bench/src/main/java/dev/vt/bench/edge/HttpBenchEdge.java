package dev.vt.bench.edge;

import dev.vt.api.edge.EdgeCertificates;
import dev.vt.api.edge.EdgeTable;
import dev.vt.edge.plane.EdgeIdentity;
import dev.vt.edge.supervisor.CertificateStore;
import dev.vt.edge.table.TableStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Writes the data directory of an edge with one HTTP route, from which {@code vt edge run} serves without a server. Arguments: the
 * directory, hostname, HTTPS port, backend port on {@code ::1}, certificate file, key file.
 */
final class HttpBenchEdge {
    private HttpBenchEdge() {}

    public static void main(String[] args) throws IOException {
        Path data = Files.createDirectories(Path.of(args[0]));
        String hostname = args[1];
        Path chain = Path.of(args[4]);
        Path key = Path.of(args[5]);
        EdgeIdentity identity = new EdgeIdentity("edge_bench", "cls_bench");
        identity.save(data, Files.readAllBytes(key), Files.readAllBytes(chain), Files.readAllBytes(chain));
        EdgeTable.Route route = new EdgeTable.Route(
                "rt_bench",
                "org_bench",
                "env_bench",
                "http",
                hostname,
                Integer.parseInt(args[2]),
                "off",
                List.of(),
                false,
                "round_robin",
                null,
                null,
                List.of(new EdgeTable.Backend("inst_bench", "::1", Integer.parseInt(args[3]))));
        new TableStore(data.resolve("tables")).save(new EdgeTable(identity.clusterId(), 1, List.of(route)));
        EdgeCertificates.Certificate certificate =
                new EdgeCertificates.Certificate(hostname, Files.readString(chain), Files.readString(key));
        new CertificateStore(data, identity.clusterId()).save(new EdgeCertificates(1, List.of(certificate), List.of()));
    }
}
