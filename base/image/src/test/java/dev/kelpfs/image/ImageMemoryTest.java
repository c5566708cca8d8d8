package dev.kelpfs.image;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ImageMemoryTest {
    private final ImageMemory memory = new ImageMemory(1000);

    private Optional<ImageMemory.Reservation> tryAcquire(long bytes) throws InterruptedException {
        return memory.acquire(bytes, Duration.ZERO, () -> false);
    }

    private CompletableFuture<Optional<ImageMemory.Reservation>> acquireAsync(long bytes, AtomicBoolean disconnected)
            throws InterruptedException {
        int before = memory.waiting();
        CompletableFuture<Optional<ImageMemory.Reservation>> share = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> {
            try {
                share.complete(memory.acquire(bytes, Await.MAX_TIMEOUT, disconnected::get));
            } catch (InterruptedException e) {
                share.completeExceptionally(e);
            }
        });
        Await.until("the request is waiting", Await.MAX_TIMEOUT, () -> memory.waiting() > before);
        return share;
    }

    private static ImageMemory.Reservation granted(CompletableFuture<Optional<ImageMemory.Reservation>> share)
            throws Exception {
        return share.get(60, TimeUnit.SECONDS).orElseThrow();
    }

    @Test
    void requestWaitingOnProcessingIsNotOvertaken() throws Exception {
        ImageMemory.Reservation first = tryAcquire(600).orElseThrow();
        var large = acquireAsync(900, new AtomicBoolean());
        assertThat(tryAcquire(100)).as("would fit, but arrived later").isEmpty();
        first.close();
        granted(large).close();
        assertThat(tryAcquire(1000)).isPresent();
    }

    @Test
    void requestWaitingOnSlowClientsIsOvertaken() throws Exception {
        ImageMemory.Reservation first = tryAcquire(600).orElseThrow();
        first.shrinkToResult(200);
        var large = acquireAsync(900, new AtomicBoolean());
        tryAcquire(800).orElseThrow().close();
        assertThat(large).isNotDone();
        first.close();
        granted(large).close();
    }

    @Test
    void reservationGrowsOnlyIntoFreeMemory() throws Exception {
        ImageMemory.Reservation first = tryAcquire(600).orElseThrow();
        ImageMemory.Reservation second = tryAcquire(300).orElseThrow();
        assertThat(second.resize(401)).isFalse();
        assertThat(second.resize(400)).isTrue();
        first.close();
        first.close();
        assertThat(tryAcquire(601)).isEmpty();
        assertThat(tryAcquire(600)).isPresent();
    }

    @Test
    void stopsWaitingWhenClientDisconnects() throws Exception {
        ImageMemory.Reservation all = tryAcquire(1000).orElseThrow();
        AtomicBoolean disconnected = new AtomicBoolean();
        var share = acquireAsync(10, disconnected);
        disconnected.set(true);
        assertThat(share.get(60, TimeUnit.SECONDS)).isEmpty();
        all.close();
        assertThat(tryAcquire(1000)).isPresent();
    }
}
