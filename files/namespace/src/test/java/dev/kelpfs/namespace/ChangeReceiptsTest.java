package dev.kelpfs.namespace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.SimulatedGroup.Defect;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.MetadataUnavailableException;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.MemoryStore;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.ChangeId;
import dev.kelpfs.wire.kelp.EntryOutcome;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tests that a client can always learn, or decide, the outcome of a change with an id. */
class ChangeReceiptsTest {
    private static final EntryPath FILE = EntryPath.parse("/file");
    private static final ChangeId FIRST = id('a', 1);

    @Test
    void anotherReplicaKnowsTheOutcomeOfAnUnconfirmedCommit() throws Exception {
        SimulatedGroup group = new SimulatedGroup(new Seed(1), Defect.NONE);
        group.losesConfirmations = true;
        assertThatThrownBy(() -> create(group.members.getFirst().namespace, FIRST))
                .isInstanceOfSatisfying(
                        MetadataUnavailableException.class,
                        failure -> assertThat(failure.isAfterProposal()).isFalse());
        group.losesConfirmations = false;

        assertThat(group.members
                        .getLast()
                        .namespace
                        .receipts()
                        .resolve(FIRST)
                        .getOutcome()
                        .getEntry()
                        .getName())
                .isEqualTo("file");
    }

    @Test
    void delayedChangeHasNoEffectAfterAnotherReplicaAbortedIt() throws Exception {
        SimulatedGroup group = new SimulatedGroup(new Seed(1), Defect.NONE);
        Namespace slow = group.members.getFirst().namespace;
        Namespace other = group.members.getLast().namespace;

        assertThatThrownBy(() -> slow.edit(
                        FILE,
                        _ -> {
                            assertThat(assertDoesNotThrow(() -> other.receipts().resolve(FIRST))
                                            .hasOutcome())
                                    .isFalse();
                            return Entry.getDefaultInstance();
                        },
                        options(FIRST)))
                .isInstanceOf(MetadataUnavailableException.class);

        assertThat(other.find(FILE)).isEmpty();
    }

    @Test
    void abortedRecursiveDeleteCommitsNoBatch() throws Exception {
        try (Namespace namespace = standalone(new MemoryStore(), InstantSource.system())) {
            for (int i = 0; i < 1500; i++)
                namespace.create(EntryPath.parse("/tree/" + i), Entry.getDefaultInstance(), WriteOptions.DEFAULT);
            namespace.receipts().resolve(FIRST);

            assertThatThrownBy(() -> namespace.delete(
                            EntryPath.parse("/tree"),
                            DeleteOptions.DEFAULT.recursively().from(Origin.LOCAL.withId(FIRST))))
                    .isInstanceOf(MetadataUnavailableException.class);

            assertThat(namespace.find(EntryPath.parse("/tree/0"))).isPresent();
        }
    }

    @Test
    void sessionHasOneReceiptThatExpires() throws Exception {
        AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-01-01T00:00:00Z"));
        MemoryStore store = new MemoryStore();
        try (Namespace namespace = standalone(store, now::get)) {
            create(namespace, FIRST);
            assertThatThrownBy(() -> create(namespace, FIRST)).isInstanceOf(MetadataUnavailableException.class);
            create(namespace, id('a', 2));
            now.set(now.get().plus(ChangeReceipts.RETENTION).plusSeconds(1));
            create(namespace, id('b', 1));
            List<ByteString> keys = sessions(store);
            assertThat(keys).hasSize(2);

            namespace.receipts().dropExpired(0);
            namespace.receipts().dropExpired(1);
            assertThat(sessions(store)).as("the clock may have jumped").isEqualTo(keys);
            namespace.receipts().dropExpired(ChangeReceipts.MIN_UPTIME_RETENTION.toNanos());

            assertThat(sessions(store)).containsExactly(keys.getLast());
            assertThat(store.value(keys.getFirst())).isEmpty();
            assertThat(namespace.receipts().resolve(id('b', 1)).hasOutcome()).isTrue();
        }
    }

    @Test
    void changeThatTimedOutInTheDatabaseIsNotReportedAsAborted() throws Exception {
        LateStore store = new LateStore();
        try (Namespace namespace = standalone(store, InstantSource.system())) {
            store.timesOut = true;
            assertThatThrownBy(() -> create(namespace, FIRST)).isInstanceOf(IOException.class);
            assertThat(namespace.receipts().resolve(FIRST).hasOutcome()).isTrue();
        }
    }

    @Test
    void nextTransactionSeesAChangeThatTimedOutInTheDatabase() throws Exception {
        LateStore store = new LateStore();
        try (Namespace namespace = standalone(store, InstantSource.system())) {
            store.timesOut = true;
            assertThatThrownBy(() -> create(namespace, FIRST)).isInstanceOf(IOException.class);
            namespace.delete(FILE, DeleteOptions.DEFAULT);
            namespace.create(EntryPath.parse("/other"), Entry.getDefaultInstance(), WriteOptions.DEFAULT);
            assertThat(namespace.find(FILE)).isEmpty();
        }
    }

    /** A database that applies a write that timed out just before the next one. */
    private static final class LateStore extends MemoryStore {
        boolean timesOut;
        private List<StoreChange> late = List.of();

        @Override
        public void apply(List<StoreChange> changes) throws IOException {
            super.apply(late);
            late = timesOut ? List.copyOf(changes) : List.of();
            timesOut = false;
            if (!late.isEmpty()) throw new IOException("timed out");
            super.apply(changes);
        }
    }

    private static List<ByteString> sessions(MemoryStore store) {
        List<ByteString> keys = new ArrayList<>();
        store.read(Journal.SESSIONS, 0, session -> keys.add(session.bytes()));
        return keys;
    }

    private static Namespace standalone(EntryStore store, InstantSource clock) throws IOException {
        return Namespace.open(
                store,
                ChangeLog.open(store, clock, new Random(1)),
                clock,
                new BucketPaths(EntryPath.parse("/buckets")),
                () -> PathRules.NONE);
    }

    private static void create(Namespace namespace, ChangeId id) throws NamespaceException, IOException {
        namespace.create(FILE, Entry.getDefaultInstance(), options(id));
    }

    private static WriteOptions options(ChangeId id) {
        return WriteOptions.DEFAULT.from(Origin.LOCAL.withId(
                id, entry -> EntryOutcome.newBuilder().setEntry(entry).build()));
    }

    private static ChangeId id(char session, long sequence) {
        return ChangeId.newBuilder()
                .setSession(ByteString.copyFromUtf8(String.valueOf(session).repeat(16)))
                .setSequence(sequence)
                .build();
    }
}
