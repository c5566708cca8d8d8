package dev.kelpfs.mount.kernel;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Starts programs that get open files of this process, which those of {@link ProcessBuilder} never do. Safe for all threads. */
final class ChildProcess {
    private static final int ACTIONS_BYTES = 256;
    private static final int USUAL_DESCRIPTORS = 3;

    private ChildProcess() {}

    /**
     * @param command a program on the path, and its arguments
     * @param environment all of it, as {@code NAME=value}
     * @param descriptors those of this process, by the numbers that they get there. All others but the usual three are closed, if the C
     *     library can do that
     * @return its number
     */
    static int start(Arena arena, MemorySegment state, List<String> command, List<String> environment, Map<Integer, Integer> descriptors)
            throws IOException {
        MemorySegment actions = arena.allocate(ACTIONS_BYTES);
        MemorySegment process = arena.allocate(Integer.BYTES);
        SystemCalls.call(SystemCalls.SPAWN_ACTIONS, state, actions.address(), 0, 0, 0, 0);
        int next = USUAL_DESCRIPTORS;
        for (Map.Entry<Integer, Integer> each : descriptors.entrySet()) {
            SystemCalls.call(SystemCalls.SPAWN_DESCRIPTOR, state, actions.address(), each.getValue(), each.getKey(), 0, 0);
            next = Math.max(next, each.getKey() + 1);
        }
        if (SystemCalls.SPAWN_CLOSE_FROM.isPresent()) {
            SystemCalls.call(SystemCalls.SPAWN_CLOSE_FROM.get(), state, actions.address(), next, 0, 0, 0);
        }
        int failure;
        try {
            failure = (int) (long) SystemCalls.SPAWN.invokeExact(state, process.address(), arena.allocateFrom(command.getFirst()).address(),
                    actions.address(), 0L, texts(arena, command), texts(arena, environment));
        } catch (Throwable impossible) {
            throw new IllegalStateException("native call does not match its linked signature", impossible);
        }
        if (failure == 0) return process.get(ValueLayout.JAVA_INT, 0);
        throw new IOException("cannot start " + command.getFirst() + " (errno " + failure + ")");
    }

    private static long texts(Arena arena, List<String> texts) {
        List<Long> addresses = new ArrayList<>(texts.stream().map(each -> arena.allocateFrom(each).address()).toList());
        addresses.add(0L);
        return arena.allocateFrom(ValueLayout.JAVA_LONG, addresses.stream().mapToLong(Long::longValue).toArray()).address();
    }
}
