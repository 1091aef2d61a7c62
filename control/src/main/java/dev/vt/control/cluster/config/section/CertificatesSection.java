package dev.vt.control.cluster.config.section;

import dev.vt.control.cluster.config.section.Key.Unit;
import java.time.Duration;

/**
 * The certificates of servers, nodes and edges. A change does not affect certificates that are already issued.
 *
 * @param life the lifetime of a new certificate; it is renewed after two thirds of it
 * @param overlap how long the previous certificate is still accepted after a renewal
 */
public record CertificatesSection(
        @Key(value = 30, min = 1, max = 90, unit = Unit.DAYS)
        Duration life,

        @Key(value = 24, min = 1, max = 24, unit = Unit.HOURS)
        Duration overlap) {}
