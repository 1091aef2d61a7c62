@NullMarked
package dev.vt.control.transport.grpc;

import org.jspecify.annotations.NullMarked;
