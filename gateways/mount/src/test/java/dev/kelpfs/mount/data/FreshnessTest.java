package dev.kelpfs.mount.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.mount.kernel.FileAttributes;
import dev.kelpfs.mount.tree.Inode;
import dev.kelpfs.mount.tree.InodeTable;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class FreshnessTest {
    private static final long MINUTE = Duration.ofMinutes(1).toNanos();

    private final Ticker ticker = new AtomicLong()::incrementAndGet;
    private final Inode node = new InodeTable("/", ownedBy(1), 0).root();

    private static FileAttributes ownedBy(int uid) {
        return new FileAttributes(1, 0040755, 2, uid, 0, 0, 0, 0, 0, 0, 0, true);
    }

    private Freshness subscribed(long ttlNanos) {
        Freshness freshness = new Freshness(ticker, ttlNanos);
        freshness.setSubscribed(true);
        return freshness;
    }

    @Test
    void zeroTtlCachesNeitherAttributesNorListings() {
        Freshness freshness = subscribed(0);
        Freshness.Mark mark = freshness.mark();
        assertThat(freshness.accept(node, ownedBy(2), mark)).isZero();
        assertThat(node.attributes()).isEqualTo(ownedBy(2));
        assertThat(node.isValidAt(ticker.nanos())).isFalse();
        assertThat(freshness.epoch()).isZero();

        freshness.recordRemoteChange();
        assertThat(freshness.validNanos(mark)).isZero();
    }

    /** Otherwise the kernel would receive the size from before a write that had finished when the request began. */
    @Test
    void responseThatRacedWithLateEventIsAppliedButNotCached() {
        Freshness freshness = subscribed(MINUTE);
        Freshness.Mark mark = freshness.mark();
        freshness.recordRemoteChange();
        freshness.recordRemoteChange(node);

        assertThat(freshness.accept(node, ownedBy(2), mark)).isZero();
        assertThat(node.attributes()).isEqualTo(ownedBy(2));
        assertThat(node.isValidAt(ticker.nanos())).isFalse();
    }

    @Test
    void responseThatRacedWithLocalChangeIsDiscarded() {
        Freshness freshness = subscribed(MINUTE);
        Freshness.Mark mark = freshness.mark();
        freshness.setUncommitted(node, ownedBy(3));

        assertThat(freshness.accept(node, ownedBy(2), mark)).isZero();
        assertThat(node.attributes()).isEqualTo(ownedBy(3));
    }
}
