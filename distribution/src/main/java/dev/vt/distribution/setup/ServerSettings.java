package dev.vt.distribution.setup;

import dev.vt.identity.ServerAddress;

/** The addresses in {@code server.toml}. */
final class ServerSettings {
    private ServerSettings() {}

    /** Adds the defaults of a packaged server, which listens on all addresses. */
    static RoleSettings withAddress(RoleSettings server, String advertised) {
        return server.withDefault("listen", "[::]:" + Service.API_PORT)
                .withDefault("grpc_listen", "[::]:" + Service.GRPC_PORT)
                .withDefault("advertise", advertised);
    }

    static RoleSettings withRaft(RoleSettings server) {
        return server.with("mode", "raft").withDefault("raft_listen", "[::]:" + Service.RAFT_PORT);
    }

    static int port(RoleSettings server, String key) {
        return ServerAddress.parse(server.string(key).orElseThrow()).port();
    }

    /** Returns the address at which other machines reach the listener with this key. */
    static ServerAddress advertised(RoleSettings server, String key) {
        return new ServerAddress(server.string("advertise").orElseThrow(), port(server, key));
    }

    static String url(RoleSettings server) {
        return "https://" + advertised(server, "listen");
    }
}
