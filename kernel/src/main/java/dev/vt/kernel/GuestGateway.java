package dev.vt.kernel;

/** The node as its guests see it. */
public final class GuestGateway {
    /** Also a resolver. Converted Compose files contain it, so it must not change. */
    public static final String IPV4 = "100.64.15.254";

    private GuestGateway() {}
}
