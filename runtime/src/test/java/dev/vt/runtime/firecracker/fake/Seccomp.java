package dev.vt.runtime.firecracker.fake;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/**
 * Installs a seccomp(2) filter that allows everything on every thread of this process. The driver only checks that one
 * is present.
 */
final class Seccomp {
    private static final long PRCTL = 157;
    private static final long SET_NO_NEW_PRIVS = 38;
    private static final long SECCOMP = 317;
    private static final long SET_MODE_FILTER = 1;
    private static final long ALL_THREADS = 1;
    private static final short RETURN = 0x06;
    private static final int ALLOW = 0x7fff0000;

    private Seccomp() {}

    @SuppressWarnings("restricted")
    static void install() {
        Linker linker = Linker.nativeLinker();
        MethodHandle syscall = linker.downcallHandle(
                linker.defaultLookup().find("syscall").orElseThrow(),
                FunctionDescriptor.of(
                        ValueLayout.JAVA_LONG,
                        ValueLayout.JAVA_LONG,
                        ValueLayout.JAVA_LONG,
                        ValueLayout.JAVA_LONG,
                        ValueLayout.JAVA_LONG,
                        ValueLayout.JAVA_LONG,
                        ValueLayout.JAVA_LONG));
        try (Arena arena = Arena.ofConfined()) {
            // struct sock_filter {u16 code; u8 jt, jf; u32 k}, struct sock_fprog {u16 len; struct sock_filter *filter}
            MemorySegment filter = arena.allocate(8, 8);
            filter.set(ValueLayout.JAVA_SHORT, 0, RETURN);
            filter.set(ValueLayout.JAVA_INT, 4, ALLOW);
            MemorySegment program = arena.allocate(16, 8);
            program.set(ValueLayout.JAVA_SHORT, 0, (short) 1);
            program.set(ValueLayout.ADDRESS, 8, filter);
            long first = (long) syscall.invokeExact(PRCTL, SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L);
            long second = (long) syscall.invokeExact(SECCOMP, SET_MODE_FILTER, ALL_THREADS, program.address(), 0L, 0L);
            if (first != 0 || second != 0) {
                throw new IllegalStateException("no seccomp filter");
            }
        } catch (Throwable e) {
            throw new IllegalStateException("no seccomp filter", e);
        }
    }
}
