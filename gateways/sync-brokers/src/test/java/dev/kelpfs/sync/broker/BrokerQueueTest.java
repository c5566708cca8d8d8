package dev.kelpfs.sync.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests the connection lifecycle. {@code gateways/s3/real-brokers} tests against real brokers. */
class BrokerQueueTest {
    /** A fake broker that stores messages in memory while it is up. */
    private static final class Broker implements BrokerQueue.Connector {
        private final Queue<String> stored = new ConcurrentLinkedQueue<>();
        private final AtomicInteger connections = new AtomicInteger();
        private final CountDownLatch closed = new CountDownLatch(1);
        private volatile boolean isDown;
        private volatile boolean isFull;

        @Override
        public BrokerConnection connect() throws IOException {
            if (isDown) throw new IOException("connection refused");
            connections.incrementAndGet();
            return new BrokerConnection() {
                private volatile boolean isClosed;

                @Override
                public boolean isOpen() {
                    return !isClosed && !isDown;
                }

                @Override
                public void send(byte[] message) throws IOException {
                    if (!isOpen() || isFull) throw new IOException("not stored");
                    stored.add(new String(message, StandardCharsets.UTF_8));
                }

                @Override
                public void close() {
                    isClosed = true;
                    closed.countDown();
                }
            };
        }
    }

    @Test
    void reconnectsAfterBrokerOutage() throws Exception {
        Broker broker = new Broker();
        try (BrokerQueue queue = new BrokerQueue("b:1", broker)) {
            queue.send("k", "1");
            queue.send("k", "2");
            assertThat(broker.connections).hasValue(1);
            broker.isDown = true;
            assertThatThrownBy(() -> queue.send("k", "3")).hasMessage("b:1 is unreachable: connection refused");
            broker.isDown = false;
            broker.isFull = true;
            assertThatThrownBy(() -> queue.send("k", "3")).hasMessage("not stored");
            broker.isFull = false;
            queue.send("k", "3");
        }
        assertThat(broker.stored).containsExactly("1", "2", "3");
        assertThat(broker.connections).as("reconnects after each failure").hasValue(3);
    }

    @Test
    void sendersShareOneConnection() throws Exception {
        Broker broker = new Broker();
        try (BrokerQueue queue = new BrokerQueue("b:1", broker)) {
            List<Thread> senders = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                senders.add(Thread.ofVirtual().start(() -> {
                    try {
                        queue.send("k", "m");
                    } catch (IOException e) {
                        // A failed send shows up in the count below.
                    }
                }));
            }
            for (Thread sender : senders) sender.join();
        }
        assertThat(broker.stored).hasSize(20);
        assertThat(broker.connections).hasValue(1);
    }

    @Test
    void closesConnectionEstablishedAfterClose() throws Exception {
        Broker broker = new Broker();
        CountDownLatch isConnecting = new CountDownLatch(1);
        CountDownLatch mayConnect = new CountDownLatch(1);
        BrokerQueue queue = new BrokerQueue("b:1", () -> {
            isConnecting.countDown();
            mayConnect.await();
            return broker.connect();
        });
        Thread sender = Thread.ofVirtual()
                .start(() -> assertThatThrownBy(() -> queue.send("k", "m")).isInstanceOf(IOException.class));
        isConnecting.await();
        sender.interrupt();
        sender.join();
        queue.close();
        mayConnect.countDown();
        broker.closed.await();
        assertThatThrownBy(() -> queue.send("k", "m")).hasMessage("the queue is closed");
    }
}
