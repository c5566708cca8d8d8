package dev.kelpfs.s3.notification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.testkit.Await;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class DeliveryTest {
    /** Without a backoff, the gateway would spin while the filer rejects writes. */
    @Test
    void backsOffWhenFilerRejectsRequests() throws Exception {
        AtomicInteger calls = new AtomicInteger();
        FileTree rejecting = (FileTree) Proxy.newProxyInstance(
                FileTree.class.getClassLoader(), new Class<?>[] {FileTree.class}, (proxy, method, arguments) -> {
                    calls.incrementAndGet();
                    throw new IOException("this filer is rejecting writes");
                });
        CountDownLatch pause = new CountDownLatch(1);
        Ticker ticker = new Ticker() {
            @Override
            public long nanos() {
                return 0;
            }

            @Override
            public void sleep(Duration time) throws InterruptedException {
                pause.countDown();
                new CountDownLatch(1).await();
            }
        };
        try (Delivery _ = new Delivery(
                new TargetDefinition("hook", Map.of(), 0), EventTarget.Factory.NONE, rejecting, "gateway", ticker)) {
            Await.until("delivery backs off", Await.MAX_TIMEOUT, () -> pause.getCount() == 0);
            assertThat(calls).hasValue(1);
        }
    }
}
