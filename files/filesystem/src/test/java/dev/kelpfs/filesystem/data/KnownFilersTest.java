package dev.kelpfs.filesystem.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.store.MemoryStore;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class KnownFilersTest {
    /** A client copies the metadata, as filer.migrate does, and never returns. */
    @Test
    void onlyGroupMemberRetainsDataForFollowers() throws IOException {
        assertThat(deletableAfterCopy(true)).isZero();
        assertThat(deletableAfterCopy(false)).isPositive();
    }

    /**
     * This filer was offline for too long. A new filer that copied its metadata would resurrect deleted files
     * everywhere.
     */
    @Test
    void rejectsNewFilersWhileChangesAreRejected() throws IOException {
        MemoryStore store = new MemoryStore();
        ChangeLog log = ChangeLog.open(store, InstantSource.system(), new Random(1));
        KnownFilers others = KnownFilers.open(store, log, Ticker.system(), true);
        log.rejectChanges("it was offline");
        for (int i = 0; i < 2; i++) assertThatThrownBy(() -> others.add(7, "")).hasMessageContaining("it was offline");
        log.rejectChanges("");
        others.add(7, "");
        assertThat(others.list()).hasSize(1);
    }

    private static long deletableAfterCopy(boolean isInGroup) throws IOException {
        MemoryStore store = new MemoryStore();
        ChangeLog log = ChangeLog.open(store, InstantSource.system(), new Random(1));
        AtomicLong minutes = new AtomicLong();
        Ticker ticker = () -> TimeUnit.MINUTES.toNanos(minutes.incrementAndGet());
        KnownFilers others = KnownFilers.open(store, log, ticker, isInGroup);
        log.recordVersions();
        others.add(7, "");
        assertThat(log.isShared()).as("another filer may change the metadata").isEqualTo(isInGroup);
        return others.deletableNanos();
    }
}
