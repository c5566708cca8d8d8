package dev.kelpfs.s3.notification;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class EventDispatcherTest {
    /** A ticker that advances only on sleep. A sleep of an hour or more blocks forever. */
    private static final class SleepDrivenTicker implements Ticker {
        private final AtomicLong nanos = new AtomicLong();

        @Override
        public long nanos() {
            return nanos.get();
        }

        @Override
        public void sleep(Duration time) throws InterruptedException {
            if (time.toHours() > 0) new CountDownLatch(1).await();
            nanos.addAndGet(time.toNanos());
            Thread.yield();
        }
    }

    /**
     * One of several servers behind an address reports the target as permanently gone, while the others accept
     * messages.
     */
    @Test
    void retriesMessageAfterAnotherIsAccepted() throws Exception {
        CompletableFuture<EventDispatcher> running = new CompletableFuture<>();
        CountDownLatch otherStarted = new CountDownLatch(1);
        AtomicBoolean isGone = new AtomicBoolean(true);
        EventTarget target = new EventTarget() {
            @Override
            public void send(String key, String json) throws IOException {
                try {
                    if (key.equals("b")) {
                        otherStarted.countDown();
                        Await.until(
                                "the first message has failed",
                                Await.MAX_TIMEOUT,
                                () -> !running.join().problem().isEmpty());
                    } else if (isGone.getAndSet(false)) {
                        otherStarted.await();
                        throw new GoneException("410");
                    }
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }

            @Override
            public void close() {
                // Nothing to close.
            }
        };
        try (EventDispatcher dispatcher = new EventDispatcher("hook", target, () -> true, 0, new SleepDrivenTicker())) {
            running.complete(dispatcher);
            // These two keys map to different lanes.
            dispatcher.add("a", "{}", 1);
            dispatcher.add("b", "{}", 2);
            Await.until("both messages are sent", Await.MAX_TIMEOUT, () -> dispatcher.count() == 2);
        }
    }
}
