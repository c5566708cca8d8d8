package dev.kelpfs.sync.follow;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class ChangeApplierTest {
    private static final String BAD = "/bad";
    private static final int OTHERS = 20;

    private static final String SLOW = "/slow";

    /**
     * Accepts every path except one, which fails as if the target were down. Another path blocks until it is released.
     */
    private static final class Target implements ChangeTarget {
        private final Set<String> applied = ConcurrentHashMap.newKeySet();
        private final CountDownLatch slowStarted = new CountDownLatch(1);
        private final CountDownLatch slowReleased = new CountDownLatch(1);

        @Override
        public void apply(Change change) throws IOException {
            String path = change.paths().getFirst();
            if (path.equals(BAD)) throw new IOException("HTTP 500");
            if (path.equals(SLOW)) awaitRelease();
            applied.add(path);
        }

        private void awaitRelease() throws IOException {
            slowStarted.countDown();
            try {
                slowReleased.await();
            } catch (InterruptedException e) {
                throw new InterruptedIOException();
            }
        }

        @Override
        public void copy(Located entry) {
            throw new IllegalStateException("unexpected copy");
        }

        @Override
        public boolean isOutage(IOException failure) {
            return true;
        }
    }

    /**
     * There is only one slot. Once other changes have been applied, the backoff lasts until all of them are, so they
     * must be able to get the slot in the meantime.
     */
    @Test
    void rejectedChangeReleasesSlotDuringBackoff() throws Exception {
        Target target = new Target();
        CountDownLatch firstFailure = new CountDownLatch(1);
        CountDownLatch others = new CountDownLatch(1);
        Ticker ticker = new Ticker() {
            @Override
            public long nanos() {
                return 0;
            }

            @Override
            public void sleep(Duration time) throws InterruptedException {
                firstFailure.countDown();
                if (!target.applied.isEmpty()) others.await();
            }
        };
        FilerClientOptions unusedFiler = FilerClientOptions.of(ServerAddress.parse("localhost:1"));
        try (FilerClient source = FilerClient.connect(unusedFiler);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            ChangeApplier applier = new ChangeApplier(
                    "test", source, target, 1, 1, ByteString.EMPTY, ticker, threads, new WaitReason("test"));
            try {
                applier.take(created(BAD, 2), 0);
                firstFailure.await();
                for (int i = 0; i < OTHERS; i++) applier.take(created("/good/" + i, 3 + i), 0);
                Await.until(
                        "only the rejected change is pending",
                        Await.MAX_TIMEOUT,
                        () -> applier.counts().pending() == 1);
                assertThat(target.applied).hasSize(OTHERS);
            } finally {
                others.countDown();
                threads.shutdownNow();
            }
        }
    }

    @Test
    void pauseBlocksChangesNotYetStarted() throws Exception {
        Target target = new Target();
        FilerClientOptions unusedFiler = FilerClientOptions.of(ServerAddress.parse("localhost:1"));
        try (FilerClient source = FilerClient.connect(unusedFiler);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            ChangeApplier applier = new ChangeApplier(
                    "test", source, target, 1, 1, ByteString.EMPTY, Ticker.system(), threads, new WaitReason("test"));
            applier.take(created(SLOW, 2), 0);
            target.slowStarted.await();
            // Some changes start waiting for the slot before the pause, and some after it.
            for (int i = 0; i < OTHERS; i++) {
                if (i == OTHERS / 2) applier.setPaused(true);
                applier.take(created("/good/" + i, 3 + i), 0);
            }
            target.slowReleased.countDown();
            Await.until(
                    "the in-flight change is applied",
                    Await.MAX_TIMEOUT,
                    () -> applier.counts().pending() == OTHERS);
            assertThat(target.applied).containsExactly(SLOW);
            applier.setPaused(false);
            applier.awaitAll();
            assertThat(target.applied).hasSize(OTHERS + 1);
        }
    }

    @Test
    void skippedPathIsNotRetried() throws Exception {
        FailedPaths failed = new FailedPaths();
        failed.add(BAD, 1, "refused", 0);
        FilerClientOptions unusedFiler = FilerClientOptions.of(ServerAddress.parse("localhost:1"));
        try (FilerClient source = FilerClient.connect(unusedFiler);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            ChangeApplier applier = new ChangeApplier(
                    "test",
                    source,
                    new Target(),
                    1,
                    1,
                    failed.encode(),
                    Ticker.system(),
                    threads,
                    new WaitReason("test"));
            assertThat(applier.counts().failed()).isEqualTo(1);
            applier.skip(BAD);
            assertThat(applier.counts().failed()).isZero();
            assertThat(applier.progress().failed()).as("the skip is persisted").isEqualTo(ByteString.EMPTY);
        }
    }

    private static Change created(String path, long nanos) {
        Located entry = new Located(
                path,
                Entry.newBuilder()
                        .setName(path.substring(path.lastIndexOf('/') + 1))
                        .build());
        return new Change(nanos, Optional.empty(), Optional.of(entry), List.of());
    }
}
