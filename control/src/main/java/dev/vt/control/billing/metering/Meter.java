package dev.vt.control.billing.metering;

/** A kind of reservation that has a price. */
public enum Meter {
    CPU("core", 1000),
    MEMORY("GiB", 1L << 30),
    VOLUME("GiB", 1L << 30),
    IPV4("address", 1),
    SITE("site", 1);

    /** The unit that has a price. */
    public final String unit;

    /** The millicores, bytes or items in one unit. */
    public final long unitSize;

    Meter(String unit, long unitSize) {
        this.unit = unit;
        this.unitSize = unitSize;
    }
}
