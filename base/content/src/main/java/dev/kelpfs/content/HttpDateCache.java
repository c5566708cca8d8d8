package dev.kelpfs.content;

import dev.kelpfs.http.HttpDates;
import io.netty.util.AsciiString;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Caches formatted {@code Last-Modified} dates, because formatting one costs more than all other headers combined.
 * Thread-safe.
 */
final class HttpDateCache {
    private static final int SLOTS = 1024;

    private record Entry(long epochSeconds, AsciiString text) {}

    private final AtomicReferenceArray<Entry> slots = new AtomicReferenceArray<>(SLOTS);

    AsciiString text(long epochSeconds) {
        int slot = (int) (epochSeconds & (SLOTS - 1));
        Entry cached = slots.getPlain(slot);
        if (cached != null && cached.epochSeconds == epochSeconds) return cached.text;
        Entry fresh = new Entry(epochSeconds, new AsciiString(HttpDates.format(Instant.ofEpochSecond(epochSeconds))));
        slots.setRelease(slot, fresh);
        return fresh.text;
    }
}
