package dev.kelpfs.benchmarks.scenarios;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/**
 * Pre-touches free memory before a load that fills the page cache. A virtual machine returns unused memory to its host
 * within seconds, and faulting it back in takes microseconds per page. Without this step, that time would be attributed
 * to the server.
 */
final class BackedMemory {
    private static final long MAX_BYTES = 2L << 30;
    private static final int PAGE_BYTES = 4096;

    private BackedMemory() {}

    /** Touches the given number of bytes, up to 2 GiB, and frees the memory immediately. */
    static void preTouch(long bytes) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment memory = arena.allocate(Math.min(bytes, MAX_BYTES));
            for (long at = 0; at < memory.byteSize(); at += PAGE_BYTES) memory.set(ValueLayout.JAVA_BYTE, at, (byte) 1);
        }
    }
}
