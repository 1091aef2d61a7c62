/**
 * Answers the DNS-01 challenge of the cluster's wildcard certificate, as the name server of one delegated name (ADR 207). It never
 * recurses, and opens no port while the servers send no zone.
 */
@NullMarked
package dev.vt.edge.dns;

import org.jspecify.annotations.NullMarked;
