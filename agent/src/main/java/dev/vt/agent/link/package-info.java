/**
 * The agent's side of the gRPC node API: enrollment, one long-lived stream to each server, status delivery with
 * acknowledgements, and the calls for secrets and credentials. The agent opens all connections and accepts none.
 */
@NullMarked
package dev.vt.agent.link;

import org.jspecify.annotations.NullMarked;
