package dev.kelpfs.namespace.subscription;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.namespace.changelog.StoreTransaction;
import dev.kelpfs.namespace.store.MemoryStore;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.SubscribeMetadataRequest;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SubscriptionTest {
    private final MemoryStore store = new MemoryStore();
    private final AtomicLong seconds = new AtomicLong(1_800_000_000);
    private ChangeLog log;

    @BeforeEach
    void open() throws IOException {
        log = ChangeLog.open(store, () -> Instant.ofEpochSecond(seconds.get()), new Random(1));
    }

    @Test
    void skipsFilteredEventsAndReportsProgress() throws IOException {
        for (int i = 0; i < 2500; i++) create("/a/" + i);
        long last = create("/b/wanted");
        List<SubscribeMetadataResponse> all =
                follow(SubscribeMetadataRequest.newBuilder().setPathPrefix("/b"));
        assertThat(all).hasSize(3);
        assertThat(all.subList(0, 2)).allSatisfy(mark -> {
            assertThat(mark.hasEventNotification()).isTrue();
            assertThat(mark.getEventNotification().hasNewEntry()).isFalse();
        });
        assertThat(all.getLast().getTsNs()).isEqualTo(last);
        assertThat(follow(SubscribeMetadataRequest.newBuilder()
                        .setPathPrefix("/b")
                        .setSinceNs(last)))
                .isEmpty();
    }

    @Test
    void batchesOldEventsIfClientSupportsIt() throws IOException {
        for (int i = 0; i < 300; i++) create("/a/" + i);
        seconds.addAndGet(300);
        create("/a/new");
        List<SubscribeMetadataResponse> all =
                follow(SubscribeMetadataRequest.newBuilder().setClientSupportsBatching(true));
        assertThat(all.getFirst().getEventsCount()).isEqualTo(255);
        assertThat(all.stream()
                        .mapToInt(message -> 1 + message.getEventsCount())
                        .sum())
                .isEqualTo(301);
        assertThat(follow(SubscribeMetadataRequest.newBuilder())).hasSize(301);
    }

    @Test
    void rejectsStartBeforeRetainedEvents() throws IOException {
        long first = create("/a/old");
        seconds.addAndGet(100);
        long second = create("/a/new");
        log.dropOlderThan(Duration.ofSeconds(50));
        assertThat(follow(SubscribeMetadataRequest.newBuilder())).hasSize(1);
        assertThatThrownBy(() -> follow(SubscribeMetadataRequest.newBuilder().setSinceNs(first)))
                .isInstanceOf(IOException.class);
        open();
        assertThatThrownBy(() -> follow(SubscribeMetadataRequest.newBuilder().setSinceNs(first)))
                .isInstanceOf(IOException.class);
        assertThat(follow(SubscribeMetadataRequest.newBuilder().setSinceNs(second)))
                .isEmpty();
    }

    /** Otherwise subscribers would busy-poll the log as soon as any data was deleted. */
    @Test
    void waitsForEventsNotForOtherChanges() throws Exception {
        long last = create("/a/old");
        StoreTransaction change = log.begin();
        change.deleteData(
                List.of(FileChunk.newBuilder().setFileId("3,01637037d6").build()));
        log.commit(change);
        assertThat(log.latestNanos()).isGreaterThan(last);
        assertThat(log.awaitAfter(last, Duration.ofMillis(1))).isFalse();
        create("/a/new");
        assertThat(log.awaitAfter(last, Duration.ofMillis(1))).isTrue();
    }

    private long create(String path) throws IOException {
        StoreTransaction change = log.begin();
        EntryPath name = EntryPath.parse(path);
        change.create(name, Entry.newBuilder().setName(name.name()).build(), Origin.LOCAL);
        return log.commit(change).getFirst().getTsNs();
    }

    /** Returns all messages that a subscriber receives up to the current time. */
    private List<SubscribeMetadataResponse> follow(SubscribeMetadataRequest.Builder request) throws IOException {
        List<SubscribeMetadataResponse> messages = new ArrayList<>();
        long now = log.latestNanos();
        seconds.incrementAndGet();
        new Subscription(log, Ticker.system(), request.setUntilNs(now).build(), messages::add).run(() -> false);
        return messages;
    }
}
