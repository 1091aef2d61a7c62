package dev.vt.overlay.host;

import dev.vt.overlay.address.Ipv6Prefix;
import java.nio.file.Path;

/** One piece of the host's network configuration that vt owns. Addresses are normalized, so equal settings are equal records. */
public sealed interface HostSetting {
    /** Returns the device that the setting disappears with; {@code lo} for a setting of the whole host. */
    String device();

    /** Names the setting for an operator. */
    String describe();

    /** A setting that ip(8) applies. */
    sealed interface Ip extends HostSetting {
        /** Returns a line for {@code ip -batch}. */
        String command();
    }

    /** The device is enabled. */
    record Up(String device) implements Ip {
        @Override
        public String command() {
            return "link set dev " + device + " up";
        }

        @Override
        public String describe() {
            return "link " + device;
        }
    }

    /** The interface group, by which the packet filter recognizes the device. */
    record Group(String device, int group) implements Ip {
        @Override
        public String command() {
            return "link set dev " + device + " group " + group;
        }

        @Override
        public String describe() {
            return "group of " + device;
        }
    }

    /** The device is a port of a bridge. */
    record Port(String device, String bridge) implements Ip {
        @Override
        public String command() {
            return "link set dev " + device + " master " + bridge;
        }

        @Override
        public String describe() {
            return "port " + device + " of " + bridge;
        }
    }

    /** An address of the host. An IPv4 address gets a narrow scope, so that the host does not choose it as a source elsewhere. */
    record Address(String device, String address, int length) implements Ip {
        public Address {
            address = normalize(address);
        }

        public static Address loopback(String address) {
            return new Address("lo", address, address.contains(":") ? 128 : 32);
        }

        @Override
        public String command() {
            String ipv4Options = device.equals("lo") ? "scope host" : "scope link noprefixroute";
            return "addr replace " + address + "/" + length + " dev " + device + " "
                    + (address.contains(":") ? "nodad" : ipv4Options);
        }

        @Override
        public String describe() {
            return "address " + address + " on " + device;
        }
    }

    /**
     * A route without a gateway.
     *
     * @param to an address, a prefix, or {@code default} for all of IPv4
     * @param table 0 for the main table
     * @param source the preferred source address, or empty
     * @param options further arguments of ip-route(8), which are applied but not compared
     */
    record Route(String device, String to, int table, String source, String options) implements Ip {
        public Route {
            to = normalize(to);
            source = normalize(source);
        }

        public Route(String device, String to) {
            this(device, to, 0, "", "");
        }

        Route withoutOptions() {
            return new Route(device, to, table, source, "");
        }

        @Override
        public String command() {
            return "route replace " + to + " dev " + device + (table == 0 ? "" : " table " + table)
                    + (source.isEmpty() ? "" : " src " + source) + " " + options;
        }

        @Override
        public String describe() {
            return "route " + to + " on " + device;
        }
    }

    /** A permanent neighbour entry. */
    record Neighbour(String device, String address, String mac) implements Ip {
        public Neighbour {
            address = normalize(address);
        }

        @Override
        public String command() {
            return "neigh replace " + address + " lladdr " + mac + " dev " + device + " nud permanent";
        }

        @Override
        public String describe() {
            return "neighbour " + address;
        }
    }

    /** An IPv4 routing rule, which is recognized by its priority and table. */
    record RoutingRule(int priority, int table, String selector) implements Ip {
        @Override
        public String device() {
            return "lo";
        }

        @Override
        public String command() {
            return "rule add priority " + priority + " " + selector + " table " + table;
        }

        @Override
        public String describe() {
            return "routing rule " + priority;
        }
    }

    /** A kernel parameter, named by its path below {@code /proc/sys/net}. */
    record Sysctl(String device, String name, int value) implements HostSetting {
        public Path file() {
            return Path.of("/proc/sys/net", name);
        }

        @Override
        public String describe() {
            return "net." + name.replace('/', '.') + "=" + value;
        }
    }

    private static String normalize(String address) {
        // Only other programs use IPv6 addresses with a dotted part.
        if (!address.contains(":") || address.contains(".")) {
            return address;
        }
        Ipv6Prefix prefix = Ipv6Prefix.parse(address);
        return prefix.length() == 128 ? prefix.address() : prefix.toString();
    }
}
