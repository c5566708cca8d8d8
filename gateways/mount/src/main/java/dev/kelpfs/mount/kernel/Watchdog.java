package dev.kelpfs.mount.kernel;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A shell process that restarts the mount process if it exits while the directory is still mounted. The shell keeps the
 * kernel connection open during the restart, so that applications block instead of failing.
 */
final class Watchdog implements AutoCloseable {
    /** File descriptor on which the restarted process inherits the FUSE connection. */
    static final int CONNECTION = 3;
    /**
     * A restarted process that exits sooner than this is assumed to be in a crash loop, and the directory is unmounted.
     */
    private static final int MIN_UPTIME_SECONDS = 5;

    private static final int STREAM_CLOEXEC = 0x80001;
    private static final byte[] END = {'e', 'n', 'd', '\n'};
    private static final String SCRIPT = """
            begun=$(date +%s); least=$1; shift; read -r word && exit
            [ $(($(date +%s) - begun)) -ge "$least" ] && exec "$@" </dev/null
            umount -l "$0" 2>/dev/null || fusermount3 -uzq -- "$0\"""";

    private final int socket;

    private Watchdog(int socket) {
        this.socket = socket;
    }

    /**
     * Starts the watchdog.
     *
     * @param directory the mount point
     * @param device the connection's descriptor, or -1 if the next process cannot use it
     */
    static Watchdog start(String directory, Restart restart, int device) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = SystemCalls.state(arena);
            MemorySegment sockets = arena.allocate(2L * Integer.BYTES);
            SystemCalls.require(
                    "creating a socket pair",
                    SystemCalls.SOCKET_PAIR,
                    state,
                    1,
                    STREAM_CLOEXEC,
                    0,
                    sockets.address(),
                    0);
            int parentSocket = sockets.getAtIndex(ValueLayout.JAVA_INT, 0);
            int childSocket = sockets.getAtIndex(ValueLayout.JAVA_INT, 1);
            List<String> line = new ArrayList<>(
                    List.of("sh", "-c", SCRIPT, directory, restart.isRestarted() ? "" + MIN_UPTIME_SECONDS : "0"));
            line.addAll(restart.command());
            Map<Integer, Integer> descriptors = new HashMap<>(Map.of(0, childSocket));
            if (device >= 0) descriptors.put(CONNECTION, device);
            try {
                ChildProcess.start(arena, state, line, restart.next(device >= 0), descriptors);
            } catch (IOException e) {
                SystemCalls.call(SystemCalls.CLOSE, state, parentSocket, 0, 0, 0, 0);
                throw e;
            } finally {
                SystemCalls.call(SystemCalls.CLOSE, state, childSocket, 0, 0, 0, 0);
            }
            return new Watchdog(parentSocket);
        }
    }

    /** Stops the watchdog without a restart, because the directory was unmounted. */
    @Override
    public void close() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = SystemCalls.state(arena);
            SystemCalls.call(
                    SystemCalls.WRITE,
                    state,
                    socket,
                    arena.allocateFrom(ValueLayout.JAVA_BYTE, END).address(),
                    END.length,
                    0,
                    0);
            SystemCalls.call(SystemCalls.CLOSE, state, socket, 0, 0, 0, 0);
        }
    }
}
