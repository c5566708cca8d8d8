package dev.kelpfs.filer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.filerclient.ChangeStream;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.serving.Server;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.CreateEntryResponse;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.RemoteEntry;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc;
import dev.kelpfs.wire.filer.SubscribeMetadataRequest;
import dev.kelpfs.wire.filer.TouchAccessTimeRequest;
import dev.kelpfs.wire.filer.TraverseBfsMetadataRequest;
import dev.kelpfs.wire.filer.UpdateEntryRequest;
import io.grpc.Grpc;
import io.grpc.InsecureServerCredentials;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the filer client library against a running filer. */
class FilerClientIT {
    private static final Duration TIMEOUT = Await.MAX_TIMEOUT;

    private static TestDirectory directory;
    private static FilerCluster cluster;
    private static Server server;
    private static FilerClient filer;

    @BeforeAll
    static void start() throws IOException {
        directory = TestDirectory.create("filer-client");
        cluster = FilerCluster.start(directory);
        server = cluster.filer("names", UnaryOperator.identity());
        filer = FilerClient.connect(FilerClientOptions.of(server.address()));
    }

    @AfterAll
    static void stop() throws IOException {
        filer.close();
        cluster.close();
        directory.close();
    }

    private static Entry store(String path, String text) throws IOException {
        return filer.data().store(path, new ByteArrayInputStream(text.getBytes(UTF_8)), Entry.getDefaultInstance());
    }

    private static String read(String path) throws IOException {
        try (InputStream in = filer.data().open(filer.find(path).orElseThrow())) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private static Reason reasonOf(FilerAction action) {
        try {
            action.run();
            throw new AssertionError("expected a FilerException");
        } catch (FilerException e) {
            return e.reason();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private interface FilerAction {
        void run() throws IOException;
    }

    @Test
    void readsAnyRangeOfMultiChunkFile() throws IOException {
        byte[] content = new Seed(1).bytes(9 << 20);
        filer.data().store("/data/large", new ByteArrayInputStream(content), Entry.getDefaultInstance());

        Entry entry = filer.find("/data/large").orElseThrow();
        assertThat(entry.getChunksCount()).isGreaterThan(1);
        try (InputStream all = filer.data().open(entry);
                InputStream part = filer.data().open(entry, (4 << 20) - 3, 6)) {
            assertThat(all.readAllBytes()).isEqualTo(content);
            assertThat(part.readAllBytes()).isEqualTo(Arrays.copyOfRange(content, (4 << 20) - 3, (4 << 20) + 3));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"not found", "already exists", "no entry is found", "read only", "is not empty", "name too long"
            })
    void errorReasonDoesNotDependOnThePath(String name) throws IOException {
        String directory = "/misleading/" + name;
        store(directory + "/file", "data");
        DeleteEntryRequest rmdir = DeleteEntryRequest.newBuilder()
                .setDirectory("/misleading")
                .setName(name)
                .build();

        assertThat(reasonOf(() -> filer.delete(rmdir))).isEqualTo(Reason.NOT_EMPTY);
        assertThat(reasonOf(() -> filer.rename(directory + "/missing", directory + "/other")))
                .isEqualTo(Reason.NOT_FOUND);
        assertThat(reasonOf(() -> filer.rename(directory + "/file", "/misleading")))
                .isEqualTo(Reason.IS_DIRECTORY);
        assertThat(reasonOf(() -> filer.rename(directory, directory + "/below")))
                .isEqualTo(Reason.REJECTED);
        assertThat(reasonOf(() -> filer.find(directory + "/" + "n".repeat(5000))))
                .isEqualTo(Reason.NAME_TOO_LONG);
    }

    @Test
    void entriesAreListedInPagesRenamedAndDeleted() throws IOException {
        for (String name : List.of("a", "b1", "b2", "c")) store("/pages/" + name, name);

        assertThat(filer.list("/pages", "", "", 2)).extracting(Entry::getName).containsExactly("a", "b1");
        assertThat(filer.list("/pages", "b1", "", 9)).extracting(Entry::getName).containsExactly("b2", "c");
        assertThat(filer.list("/pages", "", "b", 9)).extracting(Entry::getName).containsExactly("b1", "b2");
        filer.rename("/pages", "/renamed");
        assertThat(filer.find("/pages")).isEmpty();
        assertThat(read("/renamed/b2")).isEqualTo("b2");

        DeleteEntryRequest renamed = DeleteEntryRequest.newBuilder()
                .setDirectory("/")
                .setName("renamed")
                .setIsDeleteData(true)
                .build();
        assertThat(reasonOf(() -> filer.delete(renamed))).isEqualTo(Reason.NOT_EMPTY);
        filer.delete(renamed.toBuilder().setIsRecursive(true).build());
        assertThat(filer.find("/renamed/a")).isEmpty();
    }

    /**
     * Backups and fsck traverse all directories. A file that they do not find is not backed up, and its data is deleted
     * as orphaned.
     */
    @Test
    void listsImplicitParentDirectories() throws IOException {
        CreateEntryRequest alone = CreateEntryRequest.newBuilder()
                .setDirectory("/alone/a/b")
                .setEntry(Entry.newBuilder().setName("f"))
                .setSkipCheckParentDirectory(true)
                .build();
        filer.create(alone);
        assertThat(filer.list("/alone", "", "", 9)).extracting(Entry::getName).containsExactly("a");
        assertThat(filer.list("/alone/a", "", "", 9)).extracting(Entry::getName).containsExactly("b");

        assertThat(filer.find("/alone/a"))
                .as("the writer expects to create the directory itself")
                .isEmpty();
        Entry directory = Entry.newBuilder()
                .setName("a")
                .setIsDirectory(true)
                .setAttributes(FuseAttributes.newBuilder().setFileMode(EntryMode.DIRECTORY | 0700))
                .build();
        CreateEntryRequest mkdir = CreateEntryRequest.newBuilder()
                .setDirectory("/alone")
                .setEntry(directory)
                .setOExcl(true)
                .build();
        filer.create(mkdir);
        assertThat(filer.find("/alone/a").orElseThrow().getAttributes().getFileMode())
                .isEqualTo(EntryMode.DIRECTORY | 0700);
        assertThat(reasonOf(() -> filer.create(mkdir))).isEqualTo(Reason.ALREADY_EXISTS);

        filer.rename("/alone/a/b", "/alone/moved");
        assertThat(filer.find("/alone/moved")).isPresent();
        filer.create(alone);
        store("/alone/a/b/g", "x");
        assertThat(filer.find("/alone/a/b"))
                .as("a regular write creates the directory")
                .isPresent();
    }

    @Test
    void errorsCarryReason() throws IOException {
        store("/reasons/file", "x");
        CreateEntryRequest again = CreateEntryRequest.newBuilder()
                .setDirectory("/reasons")
                .setEntry(Entry.newBuilder().setName("file"))
                .setOExcl(true)
                .build();

        assertThat(reasonOf(() -> filer.create(again))).isEqualTo(Reason.ALREADY_EXISTS);
        assertThat(reasonOf(() -> filer.rename("/reasons/none", "/reasons/other")))
                .isEqualTo(Reason.NOT_FOUND);
        assertThat(read("/reasons/file")).isEqualTo("x");
    }

    @Test
    void followsChangesFromTimestamp() throws IOException {
        store("/followed/before", "1");
        long start = filer.create(CreateEntryRequest.newBuilder()
                        .setDirectory("/followed")
                        .setEntry(Entry.newBuilder().setName("mark"))
                        .build())
                .getMetadataEvent()
                .getTsNs();
        store("/followed/after", "2");

        SubscribeMetadataRequest request = SubscribeMetadataRequest.newBuilder()
                .setClientName("test")
                .setClientId(7)
                .setPathPrefix("/followed/")
                .setSinceNs(start)
                .build();
        try (ChangeStream changes = filer.follow(request)) {
            assertThat(changes.next()
                            .orElseThrow()
                            .getEventNotification()
                            .getNewEntry()
                            .getName())
                    .isEqualTo("after");
        }
    }

    /** Regression test: shutdown used to wait five seconds for these streams and then cancel them. */
    @Test
    void shutdownEndsEventStreams() throws IOException {
        Server stopping = cluster.filer("stopping", UnaryOperator.identity());
        try (FilerClient client = FilerClient.connect(
                        FilerClientOptions.of(stopping.address()).withRetryTimeout(Duration.ZERO));
                ChangeStream changes = client.follow(SubscribeMetadataRequest.newBuilder()
                        .setClientName("test")
                        .setPathPrefix("/")
                        .setSinceNs(client.latestChangeNanos())
                        .build())) {
            client.create(CreateEntryRequest.newBuilder()
                    .setDirectory("/")
                    .setEntry(Entry.newBuilder().setName("mark"))
                    .build());
            assertThat(changes.next()).isPresent();
            stopping.close();
            assertThatThrownBy(changes::next).hasMessageContaining("filer is shutting down");
        }
    }

    @Test
    void traversesBreadthFirst() throws Exception {
        for (String path : List.of("a/b/c", "a/d", "e/f")) store("/levels/" + path, "1");
        List<String> names = new ArrayList<>();
        try (RpcChannels channels = new RpcChannels(cluster.rpc(), Optional.empty())) {
            SeaweedFilerGrpc.newBlockingStub(channels.to(server.address()))
                    .withDeadlineAfter(60, TimeUnit.SECONDS)
                    .traverseBfsMetadata(TraverseBfsMetadataRequest.newBuilder()
                            .setDirectory("/levels")
                            .addExcludedPrefixes("/levels/e/f")
                            .build())
                    .forEachRemaining(response -> names.add(response.getEntry().getName()));
        }
        assertThat(names).containsExactly("levels", "a", "e", "b", "d", "c");
    }

    @Test
    void updatesAtimeOncePerDay() throws Exception {
        Entry file = store("/read/file", "1");
        long stored = TimeUnit.SECONDS.toNanos(file.getAttributes().getMtime());
        try (RpcChannels channels = new RpcChannels(cluster.rpc(), Optional.empty())) {
            var calls = SeaweedFilerGrpc.newBlockingStub(channels.to(server.address()))
                    .withDeadlineAfter(60, TimeUnit.SECONDS);
            TouchAccessTimeRequest read = TouchAccessTimeRequest.newBuilder()
                    .setDirectory("/read")
                    .setName("file")
                    .build();
            assertThat(calls.touchAccessTime(read).getPersistedAtimeNs()).isGreaterThan(stored);
            assertThat(calls.touchAccessTime(read.toBuilder().setName("missing").build())
                            .getUpdated())
                    .isFalse();
            assertThat(calls.touchAccessTime(read).getUpdated()).isFalse();
        }
        assertThat(filer.find("/read/file").orElseThrow().getAttributes().getAtimeNs())
                .isPositive();
        assertThat(read("/read/file")).isEqualTo("1");
    }

    /**
     * A mount creates a hard link in two requests: it sets the link id on the existing entry, then creates the new
     * entry.
     */
    @Test
    void hardLinksShareDataUntilLastIsDeleted() throws Exception {
        store("/links/one", "old");
        Entry shared = filer.find("/links/one").orElseThrow().toBuilder()
                .setHardLinkId(ByteString.copyFrom(new Seed(3).bytes(17)))
                .setHardLinkCounter(2)
                .build();
        filer.update(UpdateEntryRequest.newBuilder()
                .setDirectory("/links")
                .setEntry(shared)
                .build());
        filer.create(CreateEntryRequest.newBuilder()
                .setDirectory("/links")
                .setEntry(shared.toBuilder().setName("two"))
                .setSkipCheckParentDirectory(true)
                .build());
        FileId first = FileId.parse(shared.getChunks(0).getFileId());
        assertThatThrownBy(() -> filer.putValue(shared.getHardLinkId(), ByteString.EMPTY))
                .as("hard link records are not writable through the KV API")
                .hasMessageContaining("hard_link_id");

        FileChunk data = filer.data().write("/links/two", "newer".getBytes(UTF_8), 0, Placement.DEFAULT, false);
        Entry changed = filer.find("/links/two").orElseThrow();
        filer.create(CreateEntryRequest.newBuilder()
                .setDirectory("/links")
                .setEntry(changed.toBuilder()
                        .clearChunks()
                        .addChunks(data)
                        .setAttributes(changed.getAttributes().toBuilder()
                                .setFileSize(5)
                                .setFileMode(0600)))
                .build());
        assertThat(read("/links/one")).isEqualTo("newer");
        assertThat(filer.find("/links/one").orElseThrow().getAttributes().getFileMode())
                .isEqualTo(0600);
        Await.until("replaced data is deleted", TIMEOUT, () -> isDeleted(first));

        store("/links/other", "x");
        filer.rename("/links/other", "/links/one");
        filer.rename("/links/two", "/links/three");
        assertThat(read("/links/one") + read("/links/three")).isEqualTo("xnewer");
        assertThat(filer.find("/links/three").orElseThrow().getHardLinkCounter())
                .isOne();
        filer.delete(DeleteEntryRequest.newBuilder()
                .setDirectory("/links")
                .setName("three")
                .setIsDeleteData(true)
                .build());
        Await.until("data is deleted with the last link", TIMEOUT, () -> isDeleted(FileId.parse(data.getFileId())));
    }

    private static boolean isDeleted(FileId chunk) throws IOException {
        try (KelpClient client = KelpClient.connect(ClientOptions.of(cluster.master()))) {
            return client.info(chunk).isEmpty();
        }
    }

    @Test
    void storesSymlinkWithoutFollowingIt() throws IOException {
        store("/symbolic/target/file", "x");
        Entry link = Entry.newBuilder()
                .setName("link")
                .setAttributes(FuseAttributes.newBuilder()
                        .setFileMode(EntryMode.SYMLINK | 0777)
                        .setSymlinkTarget("target")
                        .setMtime(5)
                        .setCrtime(5))
                .build();
        filer.create(CreateEntryRequest.newBuilder()
                .setDirectory("/symbolic")
                .setEntry(link)
                .setSkipCheckParentDirectory(true)
                .build());
        filer.rename("/symbolic/link", "/symbolic/moved");
        FuseAttributes moved = filer.find("/symbolic/moved").orElseThrow().getAttributes();
        assertThat(moved.getCtime()).as("a rename updates ctime").isGreaterThan(5);
        assertThat(moved.toBuilder().clearCtime().clearCtimeNs().clearInode().build())
                .isEqualTo(link.getAttributes().toBuilder().setAtime(5).build());
        assertThat(filer.find("/symbolic/moved/file")).isEmpty();
        filer.delete(DeleteEntryRequest.newBuilder()
                .setDirectory("/symbolic")
                .setName("moved")
                .setIsDeleteData(true)
                .setIsRecursive(true)
                .build());
        assertThat(read("/symbolic/target/file")).isEqualTo("x");
    }

    /** Regression test: a remote-only file has no chunks, so it used to read as all zeros. */
    @Test
    void remoteOnlyFileIsNotReadAsZeros() throws IOException {
        filer.create(CreateEntryRequest.newBuilder()
                .setDirectory("/elsewhere")
                .setEntry(Entry.newBuilder()
                        .setName("f")
                        .setRemoteEntry(RemoteEntry.newBuilder()
                                .setStorageName("cloud")
                                .setRemoteSize(100)
                                .setRemoteMtime(1_700_000_000)))
                .build());
        Entry file = filer.find("/elsewhere/f").orElseThrow();
        assertThatThrownBy(() -> filer.data().open(file))
                .hasMessageContaining("remote storage cloud")
                .hasMessageContaining("remote.cache");
        assertThatThrownBy(() -> filer.withContent("/elsewhere/f", file)).hasMessageContaining("remote.mount");
    }

    @Test
    void storesKeyValuePairs() throws IOException {
        ByteString key = ByteString.copyFromUtf8("sync.offset");
        assertThat(filer.value(key)).isEqualTo(ByteString.EMPTY);
        filer.putValue(key, ByteString.copyFromUtf8("12"));
        assertThat(filer.value(key).toStringUtf8()).isEqualTo("12");
        assertThatThrownBy(() -> filer.putValue(ByteString.copyFromUtf8("kelp.events-forgotten"), key))
                .hasMessageContaining("are reserved for the filer");
    }

    @Test
    void failsOverToNextFiler() throws IOException {
        ServerAddress unreachable = new ServerAddress("127.0.0.1", 1, 1);
        FilerClientOptions both =
                FilerClientOptions.of(unreachable, server.address()).withRetryTimeout(Duration.ZERO);
        try (FilerClient client = FilerClient.connect(both)) {
            assertThat(client.find("/")).isPresent();
        }
        try (FilerClient client =
                FilerClient.connect(FilerClientOptions.of(unreachable).withRetryTimeout(Duration.ZERO))) {
            assertThatThrownBy(() -> client.find("/"))
                    .isInstanceOf(FilerException.class)
                    .hasMessageContaining(unreachable.toString())
                    .hasMessageContaining("refused");
        }
    }

    /** Otherwise the data of a file created by the first attempt would be deleted as unused. */
    @Test
    void rejectionAfterLostResponseLeavesOutcomeUnknown() throws IOException {
        AtomicInteger attempts = new AtomicInteger();
        io.grpc.Server lossyServer = Grpc.newServerBuilderForPort(0, InsecureServerCredentials.create())
                .addService(new SeaweedFilerGrpc.SeaweedFilerImplBase() {
                    @Override
                    public void createEntry(CreateEntryRequest request, StreamObserver<CreateEntryResponse> response) {
                        if (attempts.incrementAndGet() == 1) {
                            response.onError(Status.UNAVAILABLE
                                    .withDescription("the response was lost")
                                    .asRuntimeException());
                            return;
                        }
                        response.onNext(CreateEntryResponse.newBuilder()
                                .setError("operation not permitted")
                                .build());
                        response.onCompleted();
                    }
                })
                .build()
                .start();
        ServerAddress address = new ServerAddress("127.0.0.1", 1, lossyServer.getPort());
        try (FilerClient client = FilerClient.connect(FilerClientOptions.of(address))) {
            CreateEntryRequest file = CreateEntryRequest.newBuilder()
                    .setDirectory("/rules")
                    .setEntry(Entry.newBuilder().setName("f"))
                    .build();
            for (boolean isCertain : List.of(false, true)) {
                assertThatThrownBy(() -> client.create(file)).isInstanceOfSatisfying(FilerException.class, rejected -> {
                    assertThat(rejected.reason()).isEqualTo(Reason.WRITE_ONCE);
                    assertThat(rejected.changedNothing()).isEqualTo(isCertain);
                });
            }
        } finally {
            lossyServer.shutdownNow();
        }
    }
}
