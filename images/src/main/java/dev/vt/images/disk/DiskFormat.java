package dev.vt.images.disk;

/** The formats of a disk in a single file. A VHD of fixed size and a flat VMDK extent are raw. */
public enum DiskFormat {
    RAW("raw", "raw"),
    QCOW2("qcow2", "qcow2"),
    VMDK("vmdk", "VMDK"),
    VHDX("vhdx", "VHDX"),
    VHD("vpc", "VHD"),
    VDI("vdi", "VDI");

    private final String driver;
    private final String label;

    DiskFormat(String driver, String label) {
        this.driver = driver;
        this.label = label;
    }

    /** Returns the name of QEMU's block driver. */
    public String driver() {
        return driver;
    }

    /** Returns the name for messages. */
    public String label() {
        return label;
    }
}
