package dev.vt.os;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/** Best-effort changes to the resource limits and scheduling priority of the current process. */
public final class ThisProcess {
    private static final int RLIMIT_NOFILE = 7;
    private static final int PRIO_PROCESS = 0;

    private ThisProcess() {}

    /**
     * Raises the limit on open files as far as permitted, setrlimit(2).
     *
     * @return the resulting limit
     */
    public static long raiseOpenFiles(long wanted) {
        Libc libc = new Libc();
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment limit = arena.allocate(16, 8);
            if (libc.getrlimit(RLIMIT_NOFILE, limit.address()) < 0) {
                return 0;
            }
            long soft = limit.get(JAVA_LONG, 0);
            long hard = limit.get(JAVA_LONG, 8);
            if (Long.compareUnsigned(soft, wanted) >= 0) {
                return soft;
            }
            limit.set(JAVA_LONG, 0, wanted);
            limit.set(JAVA_LONG, 8, Long.compareUnsigned(hard, wanted) > 0 ? hard : wanted);
            if (libc.setrlimit(RLIMIT_NOFILE, limit.address()) == 0) {
                return wanted;
            }
            limit.set(JAVA_LONG, 0, hard);
            limit.set(JAVA_LONG, 8, hard);
            return libc.setrlimit(RLIMIT_NOFILE, limit.address()) == 0 ? hard : soft;
        }
    }

    /**
     * Lowers the priority of the calling platform thread, setpriority(2). On Linux each thread has its own nice value.
     *
     * @param nice 0 to 19, where 19 is the lowest priority
     */
    public static void lowerThreadPriority(int nice) {
        new Libc().setpriority(PRIO_PROCESS, 0, nice);
    }
}
