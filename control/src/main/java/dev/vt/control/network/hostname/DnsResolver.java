package dev.vt.control.network.hostname;

import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.Attributes;
import javax.naming.directory.InitialDirContext;

/**
 * Resolves names with the JDK's DNS provider (module {@code jdk.naming.dns}). It uses UDP, or TCP for long responses,
 * and takes at most 7 s per lookup.
 */
public final class DnsResolver {
    private static final Pattern NAME = Pattern.compile("[a-z0-9_.-]{1,253}");
    private static final String TXT = "TXT";
    private static final String FIRST_TIMEOUT_MS = "1000";
    /** The timeout doubles with each try: 1 + 2 + 4 s. */
    private static final String TRIES = "3";

    private final String url;

    private DnsResolver(String url) {
        this.url = url;
    }

    /** Uses the name servers in {@code /etc/resolv.conf}. */
    public static DnsResolver ofSystem() {
        return new DnsResolver("dns:");
    }

    /** Uses one name server, given as {@code HOST}, {@code HOST:PORT} or {@code [IPV6]:PORT}. */
    public static DnsResolver ofServer(String address) {
        return new DnsResolver("dns://" + address);
    }

    /**
     * The TXT records of a name.
     *
     * @throws DnsLookupException if the name server does not answer
     */
    public List<String> texts(String name) {
        return records(name, TXT);
    }

    /**
     * The A and AAAA records of a name, after any CNAME.
     *
     * @throws DnsLookupException if the name server does not answer
     */
    public List<String> addresses(String name) {
        return Stream.concat(records(name, "A").stream(), records(name, "AAAA").stream())
                .toList();
    }

    // The DNS provider returns only strings and deserializes no objects. A name with a URL scheme would select another
    // provider, and is rejected.
    @SuppressWarnings("BanJNDI")
    private List<String> records(String name, String type) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("not a DNS name: " + name);
        }
        try {
            InitialDirContext dns = new InitialDirContext(environment());
            try {
                // The trailing dot disables search domains.
                return values(dns.getAttributes(name + ".", new String[] {type}), type);
            } finally {
                dns.close();
            }
        } catch (NameNotFoundException e) {
            return List.of();
        } catch (NamingException e) {
            throw new DnsLookupException(name, e);
        }
    }

    @SuppressWarnings("JdkObsolete") // JNDI requires a Hashtable.
    private Hashtable<String, String> environment() {
        Hashtable<String, String> environment = new Hashtable<>();
        environment.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
        environment.put(Context.PROVIDER_URL, url);
        environment.put("com.sun.jndi.dns.timeout.initial", FIRST_TIMEOUT_MS);
        environment.put("com.sun.jndi.dns.timeout.retries", TRIES);
        return environment;
    }

    private static List<String> values(Attributes attributes, String type) throws NamingException {
        List<String> out = new ArrayList<>();
        Attribute records = attributes.get(type);
        if (records != null) {
            NamingEnumeration<?> all = records.getAll();
            while (all.hasMore()) {
                out.add(unquoted(String.valueOf(all.next())));
            }
        }
        return out;
    }

    /** The provider quotes values that contain spaces. */
    private static String unquoted(String text) {
        return text.length() >= 2 && text.startsWith("\"") && text.endsWith("\"")
                ? text.substring(1, text.length() - 1)
                : text;
    }
}
