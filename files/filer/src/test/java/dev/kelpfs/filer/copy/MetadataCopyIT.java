package dev.kelpfs.filer.copy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filer.FilerCluster;
import dev.kelpfs.filer.StoreMigration;
import dev.kelpfs.filer.copy.MetadataCopy.CopyRejectedException;
import dev.kelpfs.filer.copy.MetadataCopy.Verdict;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.MemoryStore;
import dev.kelpfs.namespace.store.RocksDbStore;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.serving.Server;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.SeededRounds;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the one-way copy of a filer's metadata. */
class MetadataCopyIT {
    private static final EntryPath STALE = EntryPath.parse("/stale");
    private static final ByteString LINK = ByteString.copyFromUtf8("link-0");

    private static TestDirectory directory;
    private static FilerCluster cluster;
    private static RpcChannels channels;
    private static int stores;

    private Server server;
    private FilerClient filer;

    @BeforeAll
    static void start() throws IOException {
        directory = TestDirectory.create("metadata-copy");
        cluster = FilerCluster.start(directory);
        channels = new RpcChannels(cluster.rpc());
    }

    @AfterAll
    static void stop() throws IOException {
        channels.close();
        cluster.close();
        directory.close();
    }

    @BeforeEach
    void startEmptyFiler() throws IOException {
        startFiler("store" + ++stores);
    }

    private void startFiler(String store) throws IOException {
        server = cluster.filer(store, config -> config);
        filer = FilerClient.connect(FilerClientOptions.of(server.address()));
    }

    @AfterEach
    void stopFiler() {
        filer.close();
        server.close();
    }

    /** The filer changes between the scan's listings, and the store fails before or after random writes. */
    @Test
    void convergesDespiteConcurrentChangesAndFailures() throws Exception {
        SplittableRandom random = Seed.announced("metadata copy").random();
        for (int round = 0; round < Integer.getInteger(SeededRounds.ROUNDS_PROPERTY, 3); round++) {
            for (int i = 0; i < 30; i++) change(random);
            int[] disturbances = {40};
            MemoryStore store = new MemoryStore() {
                @Override
                public void list(EntryPath path, NameRange names, Predicate<Entry> visitor) {
                    for (int i = 0; i < 3 && disturbances[0]-- > 0; i++) change(random);
                    super.list(path, names, visitor);
                }

                @Override
                public synchronized void apply(List<StoreChange> changes) throws IOException {
                    int outcome = disturbances[0]-- > 0 ? random.nextInt(10) : 2;
                    if (outcome != 0) super.apply(changes);
                    if (outcome < 2) throw new InjectedFailure();
                }
            };
            while (disturbances[0] > 0) {
                try {
                    open(store).catchUp();
                } catch (InjectedFailure _) {
                    // The next run resumes.
                }
                change(random);
            }
            open(store).catchUp();
            for (int i = 0; i < 30; i++) change(random);
            // Locking each top-level path waits for the events of renamed directories.
            for (int i = 0; i < 3; i++) rename("/" + i, "/" + i);
            MetadataCopy copy = open(store);
            copy.catchUp();
            assertEqualWithoutRepair(copy);
            for (Journal journal : Journal.values())
                assertThat(store.lastNumber(journal)).isZero();
        }
    }

    private static final class InjectedFailure extends IOException {
        private static final long serialVersionUID = 1L;
    }

    private void change(SplittableRandom random) {
        String path = path(random);
        try {
            switch (random.nextInt(8)) {
                case 0 -> delete(path);
                case 1, 2, 3 -> rename(path, path(random));
                case 4 -> link(path + "/link", ByteString.copyFromUtf8("link-" + random.nextInt(2)));
                case 5 -> create(path + "/expired", expired());
                default -> create(path + "/file" + random.nextInt(2), file("text " + random.nextInt()));
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static String path(SplittableRandom random) {
        StringBuilder path = new StringBuilder();
        for (int depth = random.nextInt(3); depth >= 0; depth--)
            path.append('/').append(random.nextInt(3));
        return path.toString();
    }

    private void rename(String from, String to) {
        try {
            filer.rename(from, to);
        } catch (FilerException e) {
            assertThat(e.reason()).isNotIn(FilerException.Reason.UNREACHABLE, FilerException.Reason.OUTCOME_UNKNOWN);
        }
    }

    @Test
    void sharedStateFollowsUnlinking() throws Exception {
        link("/a/one", LINK);
        link("/b/two", LINK);
        MemoryStore store = new MemoryStore();
        MetadataCopy copy = open(store);
        copy.catchUp();
        delete("/a");
        copy.catchUp();
        assertThat(Entry.parseFrom(store.value(LINK).orElseThrow()).getHardLinkCounter())
                .isOne();
        delete("/b/two");
        copy.catchUp();
        assertThat(store.value(LINK)).isEmpty();
    }

    @Test
    void filerStartsOnResumedCopy() throws Exception {
        for (int i = 0; i < 20; i++) create("/before/" + i, file("there at the start"));
        filer.data()
                .store("/before/data", new ByteArrayInputStream("chunk".getBytes(UTF_8)), Entry.getDefaultInstance());
        StoreMigration.Target target = new StoreMigration.Target(directory.resolve("copy"), Optional.empty());
        try (StoreMigration first = open(target)) {
            first.copy().catchUp();
        }
        filer.data().store("/later", new ByteArrayInputStream("later".getBytes(UTF_8)), Entry.getDefaultInstance());
        try (StoreMigration second = open(target)) {
            second.copy().catchUp();
            assertThat(second.copy().applied()).isOne();
            filer.rename("/before", "/after");
            rename("/after", "/after");
            assertThat(second.copy().verify(Duration.ZERO)).isEqualTo(new Verdict.Equal(2));
            assertThat(second.copy().applied()).isEqualTo(23);
        }
        stopFiler();
        startFiler("copy");
        try (InputStream in = filer.data().open(filer.find("/after/data").orElseThrow())) {
            assertThat(in).hasContent("chunk");
        }
        stopFiler();
        startEmptyFiler();
        assertThatThrownBy(() -> open(target)).isInstanceOf(CopyRejectedException.class);
    }

    @Test
    void startsOverIfEventsAreNoLongerRetained() throws Exception {
        create("/stale/below/file", file("deleted later"));
        MemoryStore store = new MemoryStore();
        open(store).catchUp();
        delete("/stale");
        create("/fresh", file("fresh"));
        long latest = filer.latestChangeNanos();
        stopFiler();
        try (EntryStore source = RocksDbStore.open(directory.resolve("store" + stores))) {
            source.apply(List.of(
                    new StoreChange.Remove(Journal.EVENTS, 1, latest),
                    new StoreChange.PutValue(
                            ByteString.copyFromUtf8("kelp.events-forgotten"),
                            ByteString.copyFromUtf8(Long.toString(latest)))));
        }
        startFiler("store" + stores);
        MetadataCopy copy = open(store);
        copy.catchUp();
        assertThat(store.find(EntryPath.parse("/stale/below/file"))).isEmpty();
        assertEqualWithoutRepair(copy);
    }

    @Test
    void startsOverOnlyIfNewStoreHasCopiedFiles() throws Exception {
        create("/kept", file("kept"));
        create("/stale", file("deleted later"));
        MemoryStore store = new MemoryStore();
        open(store).catchUp();
        delete("/stale");
        try (StoreMigration migration = open(new StoreMigration.Target(directory.resolve("moved"), Optional.empty()))) {
            migration.copy().catchUp();
        }
        stopFiler();
        startEmptyFiler();
        create("/other", file("written after the store was lost"));
        assertThatThrownBy(open(store)::catchUp).isInstanceOf(CopyRejectedException.class);
        assertThat(store.find(STALE)).isPresent();

        stopFiler();
        startFiler("moved");
        MetadataCopy copy = open(store);
        copy.catchUp();
        assertThat(store.find(STALE)).isEmpty();
        assertEqualWithoutRepair(copy);
    }

    @Test
    void rejectsStoreWithOtherEntries() throws Exception {
        MemoryStore store = new MemoryStore();
        store.apply(List.of(new StoreChange.Put(STALE, file("unrelated"))));
        assertThatThrownBy(() -> open(store)).isInstanceOf(CopyRejectedException.class);
    }

    @Test
    void verificationRepairsDifferencesAndDetectsWriters() throws Exception {
        create("/file", file("text"));
        MemoryStore store = new MemoryStore();
        MetadataCopy copy = open(store);
        copy.catchUp();
        store.apply(List.of(new StoreChange.Put(STALE, file("lost by the filer"))));
        assertThat(copy.verify(Duration.ZERO)).isEqualTo(new Verdict.Equal(1));
        assertThat(store.find(STALE)).isEmpty();

        MemoryStore writesWhenRead = store.copyTo(new MemoryStore() {
            @Override
            public void list(EntryPath path, NameRange names, Predicate<Entry> visitor) {
                rename("/file", "/renamed");
                super.list(path, names, visitor);
            }
        });
        assertThat(open(writesWhenRead).verify(Duration.ZERO)).isEqualTo(new Verdict.Changing());
    }

    @Test
    void followsUntilStoppedAndRemovesExpiredFiles() throws Exception {
        MemoryStore store = new MemoryStore();
        MetadataCopy copy = open(store);
        copy.catchUp();
        create("/stale", expired());
        List<String> messages = new CopyOnWriteArrayList<>();
        FutureTask<Boolean> following = new FutureTask<>(() -> {
            copy.follow(messages::add);
            return true;
        });
        Thread.ofPlatform().start(following);
        try {
            Await.until("the copy is verified", Await.MAX_TIMEOUT, () -> messages.contains("verified 1 directories"));
            assertThat(store.find(STALE)).isEmpty();
            create("/later", file("later"));
            Await.until(
                    "the file is copied",
                    Await.MAX_TIMEOUT,
                    () -> store.find(EntryPath.parse("/later")).isPresent());
        } finally {
            copy.stop();
            following.get();
        }
    }

    private static void assertEqualWithoutRepair(MetadataCopy copy) throws IOException {
        long applied = copy.applied();
        assertThat(copy.verify(Duration.ZERO)).isInstanceOf(Verdict.Equal.class);
        assertThat(copy.applied()).as("entries copied after the verification").isEqualTo(applied);
    }

    private MetadataCopy open(EntryStore store) throws IOException {
        return MetadataCopy.open(filer, channels.to(server.address()), store, InstantSource.system(), Ticker.system());
    }

    private StoreMigration open(StoreMigration.Target target) throws IOException {
        return StoreMigration.open(
                filer,
                channels.to(server.address()),
                target,
                new StoreMigration.Environment(
                        RealDisk.create(), InstantSource.system(), Ticker.system(), new SecureRandom()));
    }

    private static Entry file(String text) {
        return Entry.newBuilder()
                .setContent(ByteString.copyFromUtf8(text))
                .setAttributes(FuseAttributes.newBuilder().setFileMode(0644).setFileSize(text.length()))
                .build();
    }

    private static Entry expired() {
        Entry.Builder entry = file("expired").toBuilder();
        entry.getAttributesBuilder().setCrtime(1).setMtime(1).setTtlSec(60);
        return entry.build();
    }

    private void link(String path, ByteString id) throws IOException {
        int links = Entry.parseFrom(filer.value(id)).getHardLinkCounter();
        create(
                path,
                file(path).toBuilder()
                        .setHardLinkId(id)
                        .setHardLinkCounter(links + 1)
                        .build());
    }

    private void create(String text, Entry entry) throws FilerException {
        EntryPath path = EntryPath.parse(text);
        filer.create(CreateEntryRequest.newBuilder()
                .setDirectory(path.parent().toString())
                .setEntry(entry.toBuilder().setName(path.name()))
                .build());
    }

    private void delete(String text) throws FilerException {
        EntryPath path = EntryPath.parse(text);
        filer.delete(DeleteEntryRequest.newBuilder()
                .setDirectory(path.parent().toString())
                .setName(path.name())
                .setIsRecursive(true)
                .setIsDeleteData(true)
                .build());
    }
}
