/**
 * Linux system calls for which Java has no API, or only a slower one. This is the package of module {@code native},
 * whose name is a Java keyword.
 *
 * <p>Calls that fail in normal operation return a result or {@code -errno} ({@link dev.vt.os.Errno}), as the kernel
 * does. The others throw {@link dev.vt.os.ErrnoException}.
 *
 * <p><b>Why these downcalls are safe.</b> Every pointer passed to the kernel refers to an automatic arena that the
 * calling object holds in a field, so it is not freed during the call. Every length is first checked against the size
 * of that memory. No call retains a pointer after it returns. Only platform threads make calls that may block.
 *
 * <p><b>Architecture Invariant:</b> {@code java.lang.foreign} is used in no other module ({@code ModuleArrowsTest}).
 */
@NullMarked
package dev.vt.os;

import org.jspecify.annotations.NullMarked;
