package dev.kelpfs.mount.kernel;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.util.Optional;

/**
 * Bindings for C library functions that the JDK does not expose. All are linked with 64-bit word arguments, which works
 * because on 64-bit Linux a function reads only the registers it declares. One shared signature links faster at startup
 * than one per function.
 */
final class SystemCalls {
    private static final MemoryLayout WORD = ValueLayout.JAVA_LONG;
    private static final FunctionDescriptor SIX_WORDS = FunctionDescriptor.of(WORD, WORD, WORD, WORD, WORD, WORD, WORD);
    private static final MemoryLayout STATE = Linker.Option.captureStateLayout();
    /** Size of one {@code struct iovec} (address and length) for {@link #WRITEV}. */
    static final int IOVEC_BYTES = 16;

    private static final VarHandle ERRNO = STATE.varHandle(MemoryLayout.PathElement.groupElement("errno"));

    static final MethodHandle OPEN = link("open");
    static final MethodHandle CLOSE = link("close");
    static final MethodHandle READ = link("read");
    static final MethodHandle WRITE = link("write");
    static final MethodHandle WRITEV = link("writev");
    static final MethodHandle MOUNT = link("mount");
    static final MethodHandle UNMOUNT = link("umount2");
    static final MethodHandle USER = link("geteuid");
    static final MethodHandle SOCKET_PAIR = link("socketpair");
    static final MethodHandle RECEIVE = link("recvmsg");
    static final MethodHandle SEND = link("sendmsg");
    static final MethodHandle SOCKET = link("socket");
    static final MethodHandle BIND = link("bind");
    static final MethodHandle LISTEN = link("listen");
    static final MethodHandle ACCEPT = link("accept4");
    static final MethodHandle CONNECT = link("connect");
    static final MethodHandle SHUTDOWN = link("shutdown");
    static final MethodHandle POLL = link("poll");
    static final MethodHandle SPAWN = link("posix_spawnp");
    static final MethodHandle SPAWN_ACTIONS = link("posix_spawn_file_actions_init");
    static final MethodHandle SPAWN_DESCRIPTOR = link("posix_spawn_file_actions_adddup2");
    /** Available only in newer C libraries. */
    static final Optional<MethodHandle> SPAWN_CLOSE_FROM = linkIfPresent("posix_spawn_file_actions_addclosefrom_np");

    static final MethodHandle WAITPID = link("waitpid");

    private SystemCalls() {}

    private static MethodHandle link(String name) {
        return linkIfPresent(name).orElseThrow(() -> new IllegalStateException(name + " not found in the C library"));
    }

    @SuppressWarnings("restricted")
    private static Optional<MethodHandle> linkIfPresent(String name) {
        Linker linker = Linker.nativeLinker();
        return linker.defaultLookup()
                .find(name)
                .map(address -> linker.downcallHandle(address, SIX_WORDS, Linker.Option.captureCallState("errno")));
    }

    /** Allocates memory in which a call stores its errno. The memory must not be shared between threads. */
    static MemorySegment state(Arena arena) {
        return arena.allocate(STATE);
    }

    static int errno(MemorySegment state) {
        return (int) ERRNO.get(state, 0L);
    }

    /**
     * Invokes a function.
     *
     * @return the result; functions that return an {@code int} set only the low 32 bits
     */
    static long call(MethodHandle function, MemorySegment state, long a, long b, long c, long d, long e) {
        try {
            return (long) function.invokeExact(state, a, b, c, d, e, 0L);
        } catch (Throwable impossible) {
            if (impossible instanceof Error error) throw error;
            throw new IllegalStateException("native call does not match its linked signature", impossible);
        }
    }

    /**
     * Like {@link #call}, but for functions that return an {@code int}, with -1 indicating failure.
     *
     * @throws IOException on failure, describing the attempted operation
     */
    static int require(
            String operation, MethodHandle function, MemorySegment state, long a, long b, long c, long d, long e)
            throws IOException {
        int result = (int) call(function, state, a, b, c, d, e);
        if (result != -1) return result;
        int errno = errno(state);
        throw new ErrnoException(errno, operation + " failed with errno " + errno);
    }

    static void close(int descriptor) {
        try (Arena arena = Arena.ofConfined()) {
            call(CLOSE, state(arena), descriptor, 0, 0, 0, 0);
        }
    }
}
