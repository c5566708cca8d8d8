package dev.kelpfs.namespace.changelog;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.store.MemoryStore;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class GroupCommitTest {
    /** Rejects one name, as some databases do, and blocks the first writer until the others are queued as one group. */
    private static final class RejectingStore extends MemoryStore {
        final CountDownLatch othersWait = new CountDownLatch(1);

        @Override
        public void apply(List<StoreChange> changes) throws IOException {
            for (StoreChange change : changes) {
                if (!(change instanceof StoreChange.Put(EntryPath path, Entry _))) continue;
                if (path.name().equals("refused")) throw new IOException("name rejected");
                if (!path.name().equals("first")) continue;
                try {
                    othersWait.await();
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
            }
            super.apply(changes);
        }
    }

    @Test
    void rejectedChangeDoesNotFailItsGroup() throws Exception {
        RejectingStore store = new RejectingStore();
        ChangeLog log = ChangeLog.open(store, InstantSource.system(), new Random(1));
        Map<String, String> outcomes = new ConcurrentHashMap<>();
        List<Thread> writers = new ArrayList<>();
        for (String name : List.of("first", "one", "refused", "two")) {
            Thread writer = Thread.ofPlatform().start(() -> outcomes.put(name, create(log, name)));
            writers.add(writer);
            Await.until(name + " is waiting", Await.MAX_TIMEOUT, () -> writer.getState() == Thread.State.WAITING);
        }
        store.othersWait.countDown();
        for (Thread writer : writers) writer.join();
        assertThat(outcomes)
                .isEqualTo(Map.of("first", "made", "one", "made", "refused", "name rejected", "two", "made"));
        List<String> published = new ArrayList<>();
        log.read(
                0,
                event ->
                        published.add(event.getEventNotification().getNewEntry().getName()));
        assertThat(published).containsExactly("first", "one", "two");
    }

    /** Otherwise subscribers that tail the in-memory buffer of recent events would miss the change. */
    @Test
    void changeWithLostResponseIsStillReadable() throws IOException {
        ChangeLog log = ChangeLog.open(
                new MemoryStore() {
                    @Override
                    public void apply(List<StoreChange> changes) throws IOException {
                        super.apply(changes);
                        boolean isLost = changes.stream()
                                .anyMatch(change -> change instanceof StoreChange.Put put
                                        && put.path().name().equals("lost"));
                        if (isLost) throw new IOException("no response");
                    }
                },
                InstantSource.system(),
                new Random(1));
        long begin = log.settledNanos();
        List<String> names = new ArrayList<>(List.of("before", "lost"));
        for (int i = 0; i < 2000; i++) names.add("after-" + i);
        for (int i = 0; i < names.size(); i++) {
            assertThat(create(log, names.get(i))).isEqualTo(i == 1 ? "no response" : "made");
            if (i < 10) assertThat(names(log, begin)).isEqualTo(names.subList(0, i + 1));
        }
        assertThat(names(log, begin)).isEqualTo(names);
    }

    private static List<String> names(ChangeLog log, long after) throws IOException {
        List<String> names = new ArrayList<>();
        log.read(
                after,
                event -> names.add(event.getEventNotification().getNewEntry().getName()));
        return names;
    }

    /** The clock was set back, and the log no longer contains any later event. */
    @Test
    void timestampsExceedThoseOfDroppedEvents() throws IOException {
        MemoryStore store = new MemoryStore();
        store.apply(List.of(new StoreChange.PutValue(
                ByteString.copyFromUtf8("kelp.events-forgotten"), ByteString.copyFromUtf8("5000000000"))));
        ChangeLog log = ChangeLog.open(store, () -> Instant.EPOCH, new Random(1));
        assertThat(log.droppedUntilNanos()).isEqualTo(5_000_000_000L);
        assertThat(log.settledNanos()).isGreaterThan(log.droppedUntilNanos());
    }

    /** Each writer is woken either when its group is written or to write the next group. */
    @Test
    void noWriterWaitsForever() throws Exception {
        int writers = 32;
        int changes = 100;
        ChangeLog log = ChangeLog.open(new MemoryStore(), InstantSource.system(), new Random(1));
        AtomicInteger committed = new AtomicInteger();
        for (int writer = 0; writer < writers; writer++) {
            String name = "writer-" + writer + "-";
            Thread.ofVirtual().start(() -> {
                for (int i = 0; i < changes; i++) {
                    if (create(log, name + i).equals("made")) committed.incrementAndGet();
                }
            });
        }
        Await.until("all changes are committed", Await.MAX_TIMEOUT, () -> committed.get() == writers * changes);
        List<Long> times = new ArrayList<>();
        log.read(0, event -> times.add(event.getTsNs()));
        assertThat(times).hasSize(writers * changes).isSorted().doesNotHaveDuplicates();
    }

    private static String create(ChangeLog log, String name) {
        StoreTransaction change = log.begin();
        change.create(
                EntryPath.parse("/" + name), Entry.newBuilder().setName(name).build(), Origin.LOCAL);
        try {
            log.commit(change);
            return "made";
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
