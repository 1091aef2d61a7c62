/**
 * The public gRPC API: the HTTP operations, exposed in protobuf ({@code api/proto/vt/cluster/v1}).
 *
 * <pre>
 * message ─► RpcMethod (path, query, body) ─► http.Dispatcher ─► handler ─► JSON ─► ProtoJson ─► message
 *                                              access, rate limits,   shared by both protocols
 *                                              forwarding
 * </pre>
 *
 * <p>A method needs no code: it names its operation in an option in the proto file. At start-up,
 * {@link dev.vt.control.transport.grpc.RpcMethod} maps the method's messages to the operation, and fails if they do not
 * match. Metadata keys have the names and meanings of the HTTP headers. Cookies are not accepted, so browser sessions
 * cannot be used on this port.
 *
 * <p><b>Architecture Invariant:</b> this package contains no handlers, permissions or business rules (ADR 35).
 */
@NullMarked
package dev.vt.control.transport.grpc;

import org.jspecify.annotations.NullMarked;
