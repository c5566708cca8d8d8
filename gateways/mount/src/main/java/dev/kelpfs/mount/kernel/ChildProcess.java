package dev.kelpfs.mount.kernel;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Spawns processes that inherit file descriptors, which {@link ProcessBuilder} cannot do. Thread-safe. */
final class ChildProcess {
    private static final int ACTIONS_BYTES = 256;
    private static final int STANDARD_DESCRIPTORS = 3;

    private ChildProcess() {}

    /**
     * Spawns a process.
     *
     * @param command an executable on the path, followed by its arguments
     * @param environment the complete environment, as {@code NAME=value}
     * @param descriptors maps descriptor numbers in the child to descriptors of this process. All others except the
     *     three standard streams are closed, if the C library supports it
     * @return the process ID
     */
    static int start(
            Arena arena,
            MemorySegment state,
            List<String> command,
            List<String> environment,
            Map<Integer, Integer> descriptors)
            throws IOException {
        MemorySegment actions = arena.allocate(ACTIONS_BYTES);
        MemorySegment process = arena.allocate(Integer.BYTES);
        SystemCalls.call(SystemCalls.SPAWN_ACTIONS, state, actions.address(), 0, 0, 0, 0);
        int next = STANDARD_DESCRIPTORS;
        for (Map.Entry<Integer, Integer> each : descriptors.entrySet()) {
            SystemCalls.call(
                    SystemCalls.SPAWN_DESCRIPTOR, state, actions.address(), each.getValue(), each.getKey(), 0, 0);
            next = Math.max(next, each.getKey() + 1);
        }
        if (SystemCalls.SPAWN_CLOSE_FROM.isPresent()) {
            SystemCalls.call(SystemCalls.SPAWN_CLOSE_FROM.get(), state, actions.address(), next, 0, 0, 0);
        }
        int failure;
        try {
            failure = (int) (long) SystemCalls.SPAWN.invokeExact(
                    state,
                    process.address(),
                    arena.allocateFrom(command.getFirst()).address(),
                    actions.address(),
                    0L,
                    stringArray(arena, command),
                    stringArray(arena, environment));
        } catch (Throwable e) {
            throw new IllegalStateException("native call does not match its linked signature", e);
        }
        if (failure == 0) return process.get(ValueLayout.JAVA_INT, 0);
        throw new IOException("cannot start " + command.getFirst() + " (errno " + failure + ")");
    }

    private static long stringArray(Arena arena, List<String> stringArray) {
        List<Long> addresses = new ArrayList<>(stringArray.stream()
                .map(each -> arena.allocateFrom(each).address())
                .toList());
        addresses.add(0L);
        return arena.allocateFrom(
                        ValueLayout.JAVA_LONG,
                        addresses.stream().mapToLong(Long::longValue).toArray())
                .address();
    }
}
