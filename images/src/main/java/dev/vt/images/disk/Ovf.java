package dev.vt.images.disk;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;
import org.w3c.dom.NamedNodeMap;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * What vt uses of an OVF descriptor (DMTF DSP0243). Names are matched without their namespaces, which differ between
 * versions and vendors. A value is null if the descriptor has no usable one.
 *
 * @param diskFile the name of the only disk in the archive
 * @param firmware {@code bios} or {@code uefi}
 */
public record Ovf(
        String diskFile,
        @Nullable Integer cpus,
        @Nullable Long memoryBytes,
        @Nullable String firmware) {
    private static final String PROCESSOR = "3";
    private static final String MEMORY = "4";
    private static final int MAX_CPUS = 256;
    private static final long MAX_MEMORY = 16L << 40;
    private static final Pattern POWER_OF_BYTES = Pattern.compile("byte\\*(2|10)\\^(\\d{1,2})");
    private static final Map<String, Integer> NAMED_UNITS = Map.of(
            "byte", 0, "bytes", 0, "kilobytes", 10, "kb", 10, "megabytes", 20, "mb", 20, "gigabytes", 30, "gb", 30);

    /** @throws DiskException unless the descriptor has exactly one disk with content, in one file */
    public static Ovf parse(byte[] xml) {
        Element envelope = document(xml);
        String disk = diskFile(envelope);
        return new Ovf(
                disk,
                item(envelope, PROCESSOR)
                        .flatMap(item -> quantity(item, BigInteger.ONE, MAX_CPUS))
                        .map(Long::intValue)
                        .orElse(null),
                item(envelope, MEMORY)
                        .flatMap(item -> unit(item).flatMap(unit -> quantity(item, unit, MAX_MEMORY)))
                        .orElse(null),
                firmware(envelope).orElse(null));
    }

    private static Element document(byte[] xml) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            // Entities could name files and URLs of this machine.
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            factory.setAttribute("jdk.xml.maxElementDepth", "100");
            DocumentBuilder builder = factory.newDocumentBuilder();
            builder.setErrorHandler(new DefaultHandler());
            return builder.parse(new ByteArrayInputStream(xml)).getDocumentElement();
        } catch (SAXException | IOException e) {
            throw new DiskException(
                    "the OVA's descriptor is not valid XML: " + printable(String.valueOf(e.getMessage())),
                    OvaReader.EXTRACT,
                    e);
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("the JDK's XML parser lacks a standard feature", e);
        }
    }

    private static String diskFile(Element envelope) {
        List<Element> disks = all(envelope, "DiskSection")
                .flatMap(section -> all(section, "Disk"))
                .filter(disk -> !attribute(disk, "fileRef").isEmpty())
                .toList();
        if (disks.stream().anyMatch(disk -> !attribute(disk, "parentRef").isEmpty())) {
            throw new DiskException("the OVA's disk has a parent disk", "export the VM again without its snapshots");
        }
        if (disks.size() != 1) {
            throw new DiskException(
                    "the OVA has " + disks.size() + " disks, but a VM is imported from exactly one", OvaReader.EXTRACT);
        }
        Element file = all(envelope, "File")
                .filter(candidate -> attribute(candidate, "id").equals(attribute(disks.getFirst(), "fileRef")))
                .findFirst()
                .orElseThrow(() ->
                        new DiskException("the OVA's descriptor does not name the disk's file", OvaReader.EXTRACT));
        if (!attribute(file, "chunkSize").isEmpty()) {
            throw new DiskException(
                    "the OVA's disk is split into chunks",
                    "extract them with tar, join them with cat, and import that");
        }
        return attribute(file, "href");
    }

    /** Returns whether the descriptor means this file. It should use URL encoding, but not all programs do. */
    boolean namesDisk(String file) {
        try {
            return OvaReader.baseName(diskFile).equals(file)
                    || OvaReader.baseName(URLDecoder.decode(diskFile.replace("+", "%2B"), StandardCharsets.UTF_8))
                            .equals(file);
        } catch (IllegalArgumentException notEncoded) {
            return false;
        }
    }

    /** An item of the default configuration overrides one that belongs to all configurations. */
    private static Optional<Element> item(Element envelope, String resourceType) {
        List<Element> configurations = all(envelope, "DeploymentOptionSection")
                .flatMap(section -> all(section, "Configuration"))
                .toList();
        String chosen = Stream.concat(
                        configurations.stream()
                                .filter(one -> attribute(one, "default").matches("true|1")),
                        configurations.stream())
                .findFirst()
                .map(one -> attribute(one, "id"))
                .orElse("");
        List<Element> items = all(envelope, "Item")
                .filter(item -> text(item, "ResourceType").equals(resourceType))
                .filter(item -> !attribute(item, "bound").matches("min|max"))
                .toList();
        return Stream.concat(
                        items.stream()
                                .filter(item -> List.of(
                                                attribute(item, "configuration").split("\\s+"))
                                        .contains(chosen)),
                        items.stream()
                                .filter(item -> attribute(item, "configuration").isEmpty()))
                .findFirst();
    }

    private static Optional<Long> quantity(Element item, BigInteger unit, long max) {
        return Optional.of(text(item, "VirtualQuantity"))
                .filter(digits -> digits.matches("\\+?[0-9]{1,19}"))
                .map(digits -> new BigInteger(digits).multiply(unit))
                .filter(value -> value.signum() > 0 && value.compareTo(BigInteger.valueOf(max)) <= 0)
                .map(BigInteger::longValue);
    }

    private static Optional<BigInteger> unit(Element item) {
        String unit = text(item, "AllocationUnits").replaceAll("\\s", "").toLowerCase(Locale.ROOT);
        Matcher power = POWER_OF_BYTES.matcher(unit);
        return power.matches()
                ? Optional.of(new BigInteger(power.group(1)).pow(Integer.parseInt(power.group(2))))
                : Optional.ofNullable(NAMED_UNITS.get(unit.isEmpty() ? "mb" : unit))
                        .map(BigInteger.TWO::pow);
    }

    /** The standard has no such setting, so this reads those of VMware and VirtualBox. */
    private static Optional<String> firmware(Element envelope) {
        return Stream.concat(
                        all(envelope, "Config")
                                .filter(config -> attribute(config, "key").equals("firmware"))
                                .map(config -> attribute(config, "value")),
                        all(envelope, "Firmware").map(element -> attribute(element, "type")))
                .map(value -> value.toLowerCase(Locale.ROOT))
                .filter(value -> value.equals("bios") || value.startsWith("efi"))
                .map(value -> value.equals("bios") ? "bios" : "uefi")
                .findFirst();
    }

    private static Stream<Element> all(Element parent, String name) {
        NodeList found = parent.getElementsByTagNameNS("*", name);
        return IntStream.range(0, found.getLength()).mapToObj(i -> (Element) found.item(i));
    }

    private static String text(Element parent, String child) {
        return all(parent, child)
                .findFirst()
                .map(Node::getTextContent)
                .orElse("")
                .strip();
    }

    private static String attribute(Element element, String name) {
        NamedNodeMap attributes = element.getAttributes();
        return IntStream.range(0, attributes.getLength())
                .mapToObj(attributes::item)
                .filter(attribute -> name.equals(attribute.getLocalName()))
                .findFirst()
                .map(Node::getNodeValue)
                .orElse("")
                .strip();
    }

    /** Shortens text from the archive for a message. */
    static String printable(String text) {
        return text.substring(0, Math.min(text.length(), 160)).replaceAll("\\p{C}", "?");
    }
}
