package dev.vt.distribution.command;

import dev.vt.identity.ServerAddress;
import dev.vt.kernel.DurationText;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

/** Converts flag values to the types of their fields. An error states the expected form and never quotes the value. */
final class Converters {
    private Converters() {}

    static void register(CommandLine root) {
        root.registerConverter(ServerAddress.class, text -> convert(text, ServerAddress::parse, "HOST:PORT"));
        root.registerConverter(InetAddress.class, text -> convert(text, InetAddress::ofLiteral, "an IP address"));
        root.registerConverter(InetSocketAddress.class, text -> convert(text, Converters::socket, "ADDRESS:PORT"));
        root.registerConverter(URI.class, text -> convert(text, URI::create, "a URL"));
        root.registerConverter(int.class, text -> convert(text, Integer::valueOf, "a number"));
        root.registerConverter(Integer.class, text -> convert(text, Integer::valueOf, "a number"));
        root.registerConverter(Duration.class, Converters::seconds);
        root.registerConverter(boolean.class, Converters::isSet);
    }

    /** Applies a parser that throws {@link IllegalArgumentException}. Its message is dropped, because it may quote the value. */
    static <T> T convert(String text, Function<String, T> parser, String expected) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException("expected " + expected);
        }
    }

    /** picocli passes {@code true} for a flag without a value, and {@code false} for its default. */
    private static boolean isSet(String text) {
        return switch (text) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new TypeConversionException("expected no value");
        };
    }

    private static Duration seconds(String text) {
        return DurationText.parse(text.matches("[0-9]{1,6}") ? text + "s" : text)
                .orElseThrow(
                        () -> new TypeConversionException("expected a number of seconds, or a duration such as 5m"));
    }

    private static InetSocketAddress socket(String text) {
        int colon = text.lastIndexOf(':');
        String host = text.substring(0, Math.max(0, colon)).replaceAll("^\\[|\\]$", "");
        return new InetSocketAddress(InetAddress.ofLiteral(host), Integer.parseInt(text.substring(colon + 1)));
    }
}
