package dev.vt.control.sites.provision;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.vt.control.sites.host.Finding;
import dev.vt.control.sites.host.PhpVersions;
import dev.vt.control.sites.host.SiteHost;
import dev.vt.control.sites.remote.ConnectionFailures;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.remote.HostRunner;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Asks a host about itself with a shell script, which needs neither Python nor root, and explains what is not ready. */
final class HostProbe {
    /** Prints one {@code key=value} line per fact. */
    static final String SCRIPT = """
            [ -r /etc/os-release ] && . /etc/os-release
            echo "os=${ID:-unknown}"
            echo "version=${VERSION_ID:-}"
            [ -d /run/systemd/system ] && echo systemd=yes
            { [ "$(id -u)" = 0 ] || sudo -n true; } </dev/null >/dev/null 2>&1 && echo root=yes
            command -v python3 >/dev/null && echo python=yes
            [ -e /usr/local/sbin/vt-site ] && [ -e /usr/sbin/nginx ] && echo provisioned=yes
            echo "revision=$(cat /etc/vt-site/revision 2>/dev/null || echo 0)"
            echo "php_default=$(readlink -f /usr/bin/php)"
            echo php_installed= /usr/sbin/php-fpm*
            echo php_offered= $(apt-cache pkgnames php 2>/dev/null | grep -E '^php[0-9.]+-fpm$')
            df -Pk /srv /var/lib 2>/dev/null | awk 'NR > 1 && (least == "" || $4 < least) { least = $4 } END { print "free_kib=" least }'
            echo "time=$(date +%s)"
            """;

    private static final long MIN_FREE_KIB = 1 << 20;
    private static final Duration MAX_SKEW = Duration.ofSeconds(60);
    private static final Map<String, Integer> MIN_VERSION = Map.of("debian", 12, "ubuntu", 24);
    private static final Pattern PHP_VERSION = Pattern.compile("[0-9]{1,2}\\.[0-9]{1,2}");
    private static final int MAX_PHP_VERSIONS = 30;

    /** The findings that provisioning cannot get past. */
    static final Set<String> BLOCKING = Set.of("no_sudo", "no_python", "unsupported_os");

    private static final long REVISION = bundledRevision();

    private HostProbe() {}

    /** Whether an earlier version of vt wrote the configuration of the host and its environments. */
    static boolean outdated(String output) {
        String key = "revision=";
        return output.lines().anyMatch(line -> line.startsWith(key) && number(line.substring(key.length())) < REVISION);
    }

    private static long bundledRevision() {
        try (InputStream in =
                requireNonNull(HostProbe.class.getResourceAsStream("/dev/vt/sites/host/vtsite/revision"))) {
            return number(new String(in.readAllBytes(), UTF_8));
        } catch (IOException e) {
            throw new IllegalStateException("cannot read the revision of the host program", e);
        }
    }

    /** Returns null if PHP is not installed. */
    static @Nullable PhpVersions php(String output) {
        Map<String, String> facts = facts(output);
        String installed = facts.getOrDefault("php_installed", "");
        List<String> offered = versions(installed + " " + facts.getOrDefault("php_offered", "")).stream()
                .filter(version -> PhpVersions.rank(version) >= PhpVersions.rank(PhpVersions.OLDEST))
                .toList();
        List<String> selected = versions(facts.getOrDefault("php_default", ""));
        return selected.isEmpty() ? null : new PhpVersions(selected.getFirst(), offered, versions(installed));
    }

    private static List<String> versions(String names) {
        return PHP_VERSION
                .matcher(names)
                .results()
                .map(MatchResult::group)
                .distinct()
                .limit(MAX_PHP_VERSIONS)
                .sorted(Comparator.comparingInt(PhpVersions::rank))
                .toList();
    }

    private static Map<String, String> facts(String output) {
        Map<String, String> facts = new HashMap<>();
        output.lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> facts.put(pair[0], pair[1].strip()));
        return facts;
    }

    static List<Finding> findings(SiteHost host, HostRunner.Target target, String output, Instant now) {
        Map<String, String> facts = facts(output);
        List<Finding> findings = new ArrayList<>();
        if (!facts.containsKey("time")) {
            return List.of(new Finding(
                    "no_shell",
                    "user " + host.endpoint().sshUser() + " cannot run commands: "
                            + shorten(ConnectionFailures.lastLine(output)),
                    "vt sites hosts update " + host.name() + " --user USER"));
        }
        if (!facts.containsKey("root")) {
            findings.add(finding("no_sudo", ConnectionFailures.noSudo(target)));
        }
        if (!facts.containsKey("python")) {
            findings.add(new Finding(
                    "no_python",
                    "Python 3 is not installed",
                    "on the host, as root: apt-get update && apt-get install -y python3"));
        }
        String os = facts.getOrDefault("os", "unknown");
        String version = facts.getOrDefault("version", "");
        // Debian testing and unstable have no version number.
        boolean recent = MIN_VERSION.containsKey(os) && (version.isEmpty() || number(version) >= MIN_VERSION.get(os));
        if (!recent || !facts.containsKey("systemd")) {
            String system =
                    shorten((os + " " + version).strip()) + (facts.containsKey("systemd") ? "" : " without systemd");
            findings.add(new Finding(
                    "unsupported_os",
                    "the host runs " + system,
                    "install Debian 12 or later, or Ubuntu 24.04 or later"));
        }
        if (!facts.containsKey("provisioned") || !host.provisioned()) {
            findings.add(new Finding(
                    "not_provisioned",
                    "the host is not provisioned",
                    "vt sites hosts provision " + host.name() + " --wait"));
        }
        long freeKib = number(facts.getOrDefault("free_kib", ""));
        if (freeKib >= 0 && freeKib < MIN_FREE_KIB) {
            findings.add(new Finding(
                    "low_disk",
                    "the host has less than 1 GiB of free disk space",
                    "delete clones that are no longer needed, or enlarge the disk"));
        }
        Duration skew = Duration.ofSeconds(number(facts.get("time")) - now.getEpochSecond())
                .abs();
        if (skew.compareTo(MAX_SKEW) > 0) {
            findings.add(new Finding(
                    "clock_skew",
                    "the clock of the host differs from this server's by more than a minute",
                    "on the host, as root: apt-get install -y systemd-timesyncd && timedatectl set-ntp true"));
        }
        return findings;
    }

    static Finding finding(String code, Failure failure) {
        return new Finding(code, failure.message(), requireNonNullElse(failure.fix(), ""));
    }

    /** Returns the leading digits, or -1. */
    private static long number(String text) {
        Matcher digits = Pattern.compile("\\d{1,15}").matcher(text);
        return digits.lookingAt() ? Long.parseLong(digits.group()) : -1;
    }

    private static String shorten(String text) {
        String printable = text.replaceAll("[^ -~]", "?");
        return printable.substring(0, Math.min(printable.length(), 200));
    }
}
