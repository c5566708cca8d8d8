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

    private Optional<ImageMemory.Share> now(long bytes) throws InterruptedException {
        return memory.acquire(bytes, Duration.ZERO, () -> false);
    }

    private CompletableFuture<Optional<ImageMemory.Share>> later(long bytes, AtomicBoolean left)
            throws InterruptedException {
        int before = memory.waiting();
        CompletableFuture<Optional<ImageMemory.Share>> share = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> {
            try {
                share.complete(memory.acquire(bytes, Await.LONGEST, left::get));
            } catch (InterruptedException interrupted) {
                share.completeExceptionally(interrupted);
            }
        });
        Await.until("the request is waiting", Await.LONGEST, () -> memory.waiting() > before);
        return share;
    }

    private static ImageMemory.Share granted(CompletableFuture<Optional<ImageMemory.Share>> share) throws Exception {
        return share.get(60, TimeUnit.SECONDS).orElseThrow();
    }

    @Test
    void aRequestThatWaitsForProcessingIsNotOvertaken() throws Exception {
        ImageMemory.Share first = now(600).orElseThrow();
        var large = later(900, new AtomicBoolean());
        assertThat(now(100)).as("would fit, but arrived later").isEmpty();
        first.close();
        granted(large).close();
        assertThat(now(1000)).isPresent();
    }

    @Test
    void aRequestThatWaitsForSlowClientsIsOvertaken() throws Exception {
        ImageMemory.Share first = now(600).orElseThrow();
        first.keep(200);
        var large = later(900, new AtomicBoolean());
        now(800).orElseThrow().close();
        assertThat(large).isNotDone();
        first.close();
        granted(large).close();
    }

    @Test
    void sharesGrowOnlyIntoWhatIsFree() throws Exception {
        ImageMemory.Share first = now(600).orElseThrow();
        ImageMemory.Share second = now(300).orElseThrow();
        assertThat(second.resize(401)).isFalse();
        assertThat(second.resize(400)).isTrue();
        first.close();
        first.close();
        assertThat(now(601)).isEmpty();
        assertThat(now(600)).isPresent();
    }

    @Test
    void aRequestWhoseClientLeftWaitsNoLonger() throws Exception {
        ImageMemory.Share all = now(1000).orElseThrow();
        AtomicBoolean left = new AtomicBoolean();
        var share = later(10, left);
        left.set(true);
        assertThat(share.get(60, TimeUnit.SECONDS)).isEmpty();
        all.close();
        assertThat(now(1000)).isPresent();
    }
}
