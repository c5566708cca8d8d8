package dev.kelpfs.namespace.store.external;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.filerstore.GroupedReads;
import dev.kelpfs.testkit.Await;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class GroupedReadsTest {
    private static List<Optional<byte[]>> values(List<String> keys) {
        return keys.stream()
                .map(key -> key.isEmpty() ? Optional.<byte[]>empty() : Optional.of(key.getBytes(UTF_8)))
                .toList();
    }

    @Test
    void batchesReadsThatArriveDuringRequest() throws Exception {
        Semaphore responsePermits = new Semaphore(0);
        List<Integer> sizes = new CopyOnWriteArrayList<>();
        GroupedReads<String> reads = new GroupedReads<>(1, 4, keys -> {
            sizes.add(keys.size());
            responsePermits.acquireUninterruptibly();
            return values(keys);
        });
        List<Thread> threads = new ArrayList<>();
        List<String> found = new CopyOnWriteArrayList<>();
        for (int i = 0; i < 7; i++) {
            String key = "key" + i;
            threads.add(Thread.ofPlatform().start(() -> found.add(read(reads, key))));
            Thread started = threads.getLast();
            Await.until("the reader is waiting", Await.MAX_TIMEOUT, () -> started.getState() == Thread.State.WAITING);
        }
        responsePermits.release(threads.size());
        for (Thread thread : threads) thread.join();

        assertThat(sizes).containsExactly(1, 4, 2);
        assertThat(found).containsExactlyInAnyOrder("key0", "key1", "key2", "key3", "key4", "key5", "key6");
    }

    private static String read(GroupedReads<String> reads, String key) {
        try {
            return reads.read(key).map(value -> new String(value, UTF_8)).orElse("");
        } catch (IOException e) {
            return e.getMessage();
        }
    }

    @Test
    void propagatesFailureAndRecovers() throws Exception {
        GroupedReads<String> reads = new GroupedReads<>(1, 4, keys -> {
            if (keys.contains("failing")) throw new IOException("database unavailable");
            return values(keys);
        });
        assertThatThrownBy(() -> reads.read("failing"))
                .isInstanceOf(IOException.class)
                .hasMessage("database unavailable");
        assertThat(reads.read("")).isEmpty();
        assertThat(reads.read("here"))
                .hasValueSatisfying(value -> assertThat(value).asString().isEqualTo("here"));
    }

    @Test
    void concurrentReadersGetCorrectValues() throws Exception {
        AtomicInteger inFlight = new AtomicInteger();
        AtomicInteger maxInFlight = new AtomicInteger();
        GroupedReads<String> reads = new GroupedReads<>(3, 8, keys -> {
            maxInFlight.accumulateAndGet(inFlight.incrementAndGet(), Math::max);
            Thread.yield();
            inFlight.decrementAndGet();
            return values(keys);
        });
        List<Future<?>> all = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 50; i++) {
                int thread = i;
                all.add(threads.submit(() -> {
                    for (int j = 0; j < 200; j++)
                        assertThat(read(reads, thread + "." + j)).isEqualTo(thread + "." + j);
                }));
            }
        }
        for (Future<?> each : all) each.get();
        assertThat(maxInFlight.get()).isBetween(1, 3);
    }
}
