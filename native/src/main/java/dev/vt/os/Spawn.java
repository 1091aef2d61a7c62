package dev.vt.os;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Runs a program that inherits open tap devices, which {@link ProcessBuilder} cannot do. Uses posix_spawn(3) and needs
 * glibc 2.34 or later. Thread-safe. All pointers refer to a confined arena that stays open until posix_spawnp returns,
 * by which time the child has its own memory.
 */
@SuppressWarnings("restricted")
public final class Spawn {
    /**
     * The child's descriptor number for the first tap. A POSIX shell may use lower numbers itself, but passes higher
     * ones on.
     */
    public static final int FIRST_TAP = 10;

    private static final int O_RDONLY = 0;
    private static final int O_WRONLY_CREAT_TRUNC = 0x241;
    private static final int OUTPUT_MODE = 0644;
    /** POSIX_SPAWN_SETSID, and POSIX_SPAWN_SETSIGMASK with the empty set: the JVM's threads block signals. */
    private static final short FLAGS = 0x80 | 0x08;
    /** Both opaque types fit: 80 and 336 bytes. */
    private static final int OPAQUE_BYTES = 512;

    private static final Call ACTIONS_INIT = new Call("posix_spawn_file_actions_init", ADDRESS);
    private static final Call ACTIONS_DESTROY = new Call("posix_spawn_file_actions_destroy", ADDRESS);
    private static final Call OPEN =
            new Call("posix_spawn_file_actions_addopen", ADDRESS, JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT);
    private static final Call DUP2 = new Call("posix_spawn_file_actions_adddup2", ADDRESS, JAVA_INT, JAVA_INT);
    private static final Call CLOSE = new Call("posix_spawn_file_actions_addclose", ADDRESS, JAVA_INT);
    private static final Call CLOSE_FROM = new Call("posix_spawn_file_actions_addclosefrom_np", ADDRESS, JAVA_INT);
    private static final Call ATTRIBUTES_INIT = new Call("posix_spawnattr_init", ADDRESS);
    private static final Call ATTRIBUTES_DESTROY = new Call("posix_spawnattr_destroy", ADDRESS);
    private static final Call SET_FLAGS = new Call("posix_spawnattr_setflags", ADDRESS, JAVA_SHORT);
    private static final Call SPAWN = new Call("posix_spawnp", ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS);
    private static final Call WAITPID = new Call("waitpid", JAVA_INT, ADDRESS, JAVA_INT);

    private Spawn() {}

    /**
     * Starts the program in a new session and waits, uninterruptibly, for it to exit. It has no input and inherits no
     * other file.
     *
     * @param argv the first element is looked up in this process's {@code PATH}
     * @param environment the complete environment
     * @param output a file for standard output and error, which is truncated
     * @param taps become descriptors {@link #FIRST_TAP} and up; the caller must still close them
     * @param limit the time after which the program is killed; its children are not
     * @throws ErrnoException if it did not start
     */
    public static void run(
            List<String> argv, Map<String, String> environment, Path output, List<TapDevice> taps, Duration limit)
            throws ErrnoException {
        List<String> variables = environment.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .toList();
        int pid = start(
                argv,
                variables,
                output,
                taps.stream().map(TapDevice::descriptor).toList());
        // The JDK detects the exit of a process that it did not start, but does not reap it.
        ProcessHandle child = ProcessHandle.of(pid).orElseThrow();
        CompletableFuture<Boolean> ended = child.onExit().thenApply(zombie -> {
            WAITPID.result(pid, MemorySegment.NULL, 0);
            return true;
        });
        if (!ended.copy()
                .completeOnTimeout(false, limit.toMillis(), TimeUnit.MILLISECONDS)
                .join()) {
            child.destroyForcibly();
        }
    }

    private static int start(List<String> argv, List<String> variables, Path output, List<Integer> inherited)
            throws ErrnoException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment actions = arena.allocate(OPAQUE_BYTES, Long.BYTES);
            MemorySegment attributes = arena.allocate(OPAQUE_BYTES, Long.BYTES);
            ACTIONS_INIT.check(actions);
            try {
                ATTRIBUTES_INIT.check(attributes);
                SET_FLAGS.check(attributes, FLAGS);
                inherit(actions, inherited);
                OPEN.check(actions, 0, arena.allocateFrom("/dev/null"), O_RDONLY, 0);
                OPEN.check(actions, 1, arena.allocateFrom(output.toString()), O_WRONLY_CREAT_TRUNC, OUTPUT_MODE);
                DUP2.check(actions, 1, 2);
                MemorySegment pid = arena.allocate(JAVA_INT);
                MemorySegment program = arena.allocateFrom(argv.getFirst());
                int errno = SPAWN.result(
                        pid, program, actions, attributes, strings(arena, argv), strings(arena, variables));
                if (errno != 0) {
                    throw new ErrnoException(SPAWN.name(), errno, argv.getFirst());
                }
                return pid.get(JAVA_INT, 0);
            } finally {
                ATTRIBUTES_DESTROY.result(attributes);
                ACTIONS_DESTROY.result(actions);
            }
        }
    }

    /** Renumbers the descriptors through temporary higher numbers, because a source may occupy another one's target. */
    private static void inherit(MemorySegment actions, List<Integer> descriptors) throws ErrnoException {
        int end = FIRST_TAP + descriptors.size();
        int above = descriptors.stream().reduce(end, Math::max) + 1;
        for (int i = 0; i < descriptors.size(); i++) {
            DUP2.check(actions, descriptors.get(i), above + i);
        }
        for (int i = 0; i < descriptors.size(); i++) {
            DUP2.check(actions, above + i, FIRST_TAP + i);
        }
        for (int fd = 3; fd < FIRST_TAP; fd++) {
            CLOSE.check(actions, fd);
        }
        CLOSE_FROM.check(actions, end);
    }

    /** {@code char *[]}, with a null pointer at its end. */
    private static MemorySegment strings(Arena arena, List<String> strings) throws ErrnoException {
        MemorySegment array = arena.allocate(ADDRESS, strings.size() + 1L);
        for (int i = 0; i < strings.size(); i++) {
            if (strings.get(i).indexOf(0) >= 0) {
                throw new ErrnoException(SPAWN.name(), Errno.EINVAL, "a string with a null character");
            }
            array.setAtIndex(ADDRESS, i, arena.allocateFrom(strings.get(i)));
        }
        return array;
    }

    /** A function of the C library that returns an {@code int}. */
    private record Call(String name, MethodHandle handle) {
        Call(String name, MemoryLayout... arguments) {
            this(
                    name,
                    Linker.nativeLinker()
                            .downcallHandle(
                                    Linker.nativeLinker().defaultLookup().findOrThrow(name),
                                    FunctionDescriptor.of(JAVA_INT, arguments)));
        }

        int result(Object... arguments) {
            try {
                return (int) handle.invokeWithArguments(arguments);
            } catch (Throwable e) {
                throw new IllegalStateException("downcall failed", e);
            }
        }

        /** Calls a function that returns zero or an error number. */
        void check(Object... arguments) throws ErrnoException {
            int errno = result(arguments);
            if (errno != 0) {
                throw new ErrnoException(name, errno, "");
            }
        }
    }
}
