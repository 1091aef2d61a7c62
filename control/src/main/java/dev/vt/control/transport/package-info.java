/**
 * The gRPC port: the API for nodes, edges and other servers, and the public gRPC API. The domains above supply its
 * content through the interfaces in {@code machineapi.Sources}. {@link dev.vt.control.transport.TransportDomain} wires
 * the domain.
 */
@NullMarked
package dev.vt.control.transport;

import org.jspecify.annotations.NullMarked;
