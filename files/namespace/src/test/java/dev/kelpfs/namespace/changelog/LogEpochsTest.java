package dev.kelpfs.namespace.changelog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.namespace.store.MemoryStore;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LogEpochsTest {
    private static final int MORE_THAN_RETAINED = 1002;

    /** Generates the id of each start. */
    private final Random random = new Random(1);

    /**
     * Changes that another filer received during an epoch that is no longer retained may have been lost since. That
     * filer must be sent everything that came later.
     */
    @Test
    void positionBeforeRetainedEpochsFallsBackToOldest() throws IOException {
        MemoryStore store = new MemoryStore();
        ChangeLog log = open(store);
        log.recordVersions();
        LogPosition ahead = log.position(Long.MAX_VALUE);
        ChangeLog next = open(store);
        assertThat(next.validNanos(ahead)).isEqualTo(next.openedNanos());
        for (int i = 0; i < MORE_THAN_RETAINED; i++) log = open(store);
        assertThat(log.validNanos(ahead))
                .isGreaterThanOrEqualTo(next.openedNanos())
                .isLessThan(log.openedNanos() - 1_000_000);
    }

    private ChangeLog open(MemoryStore store) throws IOException {
        return ChangeLog.open(store, InstantSource.fixed(Instant.ofEpochSecond(1_800_000_000)), random);
    }
}
