package dev.kelpfs.filer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.fs.BlockPool;
import dev.kelpfs.fs.FilerFiles;
import dev.kelpfs.fs.OpenFile;
import dev.kelpfs.serving.Server;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.Flow;
import dev.kelpfs.testkit.net.TcpProxy;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.LookupDirectoryEntryRequest;
import dev.kelpfs.wire.filer.LookupDirectoryEntryResponse;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc;
import dev.kelpfs.wire.filer.UpdateEntryRequest;
import dev.kelpfs.wire.kelp.ConditionalCreate;
import dev.kelpfs.wire.kelp.ConditionalRename;
import dev.kelpfs.wire.kelp.ContentPiece;
import dev.kelpfs.wire.kelp.EntryModification;
import dev.kelpfs.wire.kelp.EntryOutcome;
import dev.kelpfs.wire.kelp.EntryRefusal;
import io.grpc.Grpc;
import io.grpc.InsecureServerCredentials;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that every kind of change takes effect once if its response is lost and the client turns to another filer. */
class LostResponseIT {
    private static final ByteString WRITER = ByteString.copyFromUtf8("writer");

    private static TestDirectory directory;
    private static FilerCluster cluster;
    private static Server first;
    private static Server second;
    private static FilerClient other;

    @BeforeAll
    static void start() throws IOException {
        directory = TestDirectory.create("lost-response");
        cluster = FilerCluster.start(directory);
        first = cluster.filer("first", config -> config.with(FilerConfig.GROUP, "pair"));
        second = cluster.filer("second", config -> config.with(FilerConfig.GROUP, "pair"));
        other = FilerClient.connect(FilerClientOptions.of(second.address()));
    }

    @AfterAll
    static void stop() throws IOException {
        other.close();
        cluster.close();
        directory.close();
    }

    @Test
    void createAndUpdateDoNotOverwriteANewerEntry() throws Exception {
        List<Action<?>> writes = List.of(
                client -> client.create(file("stale", "old")),
                client -> client.createComplete(file("stale", "old")),
                client -> client.conditionally()
                        .create(ConditionalCreate.newBuilder()
                                .setCreate(file("stale", "old"))
                                .build()),
                client -> {
                    client.update(UpdateEntryRequest.newBuilder()
                            .setDirectory("/")
                            .setEntry(file("stale", "old").getEntry())
                            .build());
                    return true;
                });
        for (Action<?> write : writes) {
            withLostResponse(
                    write, () -> content("/stale").equals("old") && other.create(file("stale", "new")) != null);

            assertThat(content("/stale")).isEqualTo("new");
        }
    }

    @Test
    void deleteDoesNotRemoveANewerEntry() throws Exception {
        other.create(file("deleted", "old"));

        boolean existed = withLostResponse(
                client -> client.delete(DeleteEntryRequest.newBuilder()
                        .setDirectory("/")
                        .setName("deleted")
                        .build()),
                () -> other.find("/deleted").isEmpty() && other.create(file("deleted", "new")) != null);

        assertThat(existed).isTrue();
        assertThat(content("/deleted")).isEqualTo("new");
    }

    @Test
    void putDoesNotOverwriteANewerValue() throws Exception {
        ByteString key = ByteString.copyFromUtf8("key");

        withLostResponse(
                client -> {
                    client.putValue(key, WRITER);
                    return true;
                },
                () -> {
                    if (other.value(key).isEmpty()) return false;
                    other.putValue(key, key);
                    return true;
                });

        assertThat(other.value(key)).isEqualTo(key);
    }

    @Test
    void conditionalChangesDoNotFailOnTheirOwnSuccess() throws Exception {
        ConditionalCreate exclusive = ConditionalCreate.newBuilder()
                .setCreate(file("a", "").toBuilder().setOExcl(true))
                .build();
        EntryOutcome created = withLostResponse(
                client -> client.conditionally().create(exclusive),
                () -> other.find("/a").isPresent());
        assertThat(created.getRefusal()).isEqualTo(EntryRefusal.ENTRY_ACCEPTED);
        assertThat(created.getEntry()).isEqualTo(other.find("/a").orElseThrow());

        ConditionalRename rename =
                ConditionalRename.newBuilder().setFrom("/a").setTo("/b").build();
        assertThat(withLostResponse(
                                client -> client.conditionally().rename(rename),
                                () -> other.find("/b").isPresent())
                        .getRefusal())
                .isEqualTo(EntryRefusal.ENTRY_ACCEPTED);

        withLostResponse(
                client -> {
                    client.rename("/b", "/c");
                    return true;
                },
                () -> other.find("/c").isPresent());
    }

    @Test
    void appendsApplyOnce() throws Exception {
        other.create(CreateEntryRequest.newBuilder()
                .setDirectory("/")
                .setEntry(Entry.newBuilder().setName("log").putExtended("Kelp-Writer", WRITER))
                .build());
        ContentPiece piece = ContentPiece.newBuilder()
                .setContent(ByteString.copyFromUtf8("12345"))
                .build();

        EntryModification write = EntryModification.newBuilder()
                .setPath("/log")
                .setWriter(WRITER)
                .addPieces(piece)
                .setComplete(true)
                .build();
        assertThat(withLostResponse(client -> client.conditionally().modify(write), () -> size("/log") == 5)
                        .getEntry()
                        .getExtendedMap())
                .isEmpty();

        EntryModification append = EntryModification.newBuilder()
                .setPath("/log")
                .setAppendedAt(0)
                .addPieces(piece)
                .build();
        assertThat(withLostResponse(client -> client.conditionally().modify(append), () -> size("/log") == 10)
                        .getEntry())
                .isEqualTo(other.find("/log").orElseThrow());

        Entry source = other.data().store("/source", piece.getContent().newInput(), Entry.getDefaultInstance());
        withLostResponse(
                client -> {
                    client.append("/log", source.getChunksList());
                    return true;
                },
                () -> size("/log") == 15);
        assertThat(size("/log")).isEqualTo(15);
    }

    @Test
    void committedTransactionReturnsItsResultWithoutRunningAgain() throws Exception {
        AtomicInteger runs = new AtomicInteger();

        int result = withLostResponse(
                client -> client.conditionally().transact(List.of("/once"), transaction -> {
                    transaction.put("/once", file("once", "data").getEntry());
                    return runs.incrementAndGet();
                }),
                () -> other.find("/once").isPresent());

        assertThat(result).isEqualTo(1);
    }

    @Test
    void interruptedTransactionRunsAgainOnAnotherFiler() throws Exception {
        try (TcpProxy proxy = proxy();
                FilerClient client = through(proxy)) {
            AtomicInteger runs = new AtomicInteger();

            client.conditionally().transact(List.of("/again"), transaction -> {
                transaction.find("/again");
                if (runs.incrementAndGet() == 1) proxy.cut();
                transaction.put("/again", file("again", "run " + runs).getEntry());
                return true;
            });

            assertThat(content("/again")).isEqualTo("run 2");
        }
    }

    /** Without a probe, the client would wait 45 seconds for its keepalive. */
    @Test
    @Timeout(40)
    void changeMovesAwayFromASilentFiler() throws Exception {
        try (TcpProxy proxy = proxy();
                FilerClient client = through(proxy)) {
            client.configuration();
            proxy.setBoth(Flow.STALL);

            client.create(file("silent", "data"));

            assertThat(content("/silent")).isEqualTo("data");
        }
    }

    @Test
    void requestsMoveAwayFromAFilerThatHasLostItsDatabase() throws Exception {
        io.grpc.Server broken = Grpc.newServerBuilderForPort(0, InsecureServerCredentials.create())
                .addService(new SeaweedFilerGrpc.SeaweedFilerImplBase() {
                    @Override
                    public void lookupDirectoryEntry(
                            LookupDirectoryEntryRequest request,
                            StreamObserver<LookupDirectoryEntryResponse> response) {
                        response.onError(Status.UNKNOWN
                                .withDescription("filer metadata store failed")
                                .asException());
                    }
                })
                .build()
                .start();
        try (FilerClient client = FilerClient.connect(
                FilerClientOptions.of(new ServerAddress("127.0.0.1", 1, broken.getPort()), second.address()))) {
            Await.until(
                    "another filer responds",
                    Await.MAX_TIMEOUT,
                    () -> client.find("/missing").isEmpty());
        } finally {
            broken.shutdownNow();
        }
    }

    @FunctionalInterface
    private interface Action<T> {
        T run(FilerClient client) throws IOException;
    }

    /** Runs a change at the first filer, drops the response, and breaks the connection once the condition holds. */
    private static <T> T withLostResponse(Action<T> change, Callable<Boolean> hasTakenEffect) throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                TcpProxy proxy = proxy();
                FilerClient client = through(proxy)) {
            client.configuration();
            proxy.toSender(Flow.DROP);
            Future<T> result = threads.submit(() -> change.run(client));
            Await.until("the change has taken effect", Await.MAX_TIMEOUT, hasTakenEffect::call);
            proxy.cut();
            return result.get();
        }
    }

    private static TcpProxy proxy() throws IOException {
        InetAddress local = InetAddress.getLoopbackAddress();
        return TcpProxy.start(
                "client",
                "filer",
                new InetSocketAddress(local, 0),
                new InetSocketAddress(local, first.address().grpcPort()));
    }

    private static FilerClient through(TcpProxy proxy) {
        return FilerClient.connect(FilerClientOptions.of(
                new ServerAddress("127.0.0.1", 1, proxy.address().getPort()), second.address()));
    }

    private static CreateEntryRequest file(String name, String content) {
        return CreateEntryRequest.newBuilder()
                .setDirectory("/")
                .setEntry(Entry.newBuilder().setName(name).setContent(ByteString.copyFromUtf8(content)))
                .build();
    }

    private static String content(String path) throws IOException {
        return other.find(path).map(entry -> entry.getContent().toStringUtf8()).orElse("");
    }

    private static long size(String path) throws IOException {
        return EntryContent.size(other.find(path).orElseThrow());
    }

    /** The client gives up before a filer responds again, so only the open file can prevent a second append. */
    @Test
    void retriedCommitDoesNotAppendTwice() throws Exception {
        other.create(file("retried", ""));
        EntryPath path = EntryPath.parse("/retried");
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                TcpProxy proxy = proxy();
                FilerClient client = FilerClient.connect(FilerClientOptions.of(new ServerAddress(
                                "127.0.0.1", 1, proxy.address().getPort()))
                        .withRetryTimeout(Duration.ZERO))) {
            FilerFiles files = new FilerFiles(client, List.of());
            WriteSpec data = WriteSpec.of(WriteSpec.NOT_COMPRESSED, -1).withChunksOf(1 << 20);
            OpenFile file = new OpenFile(
                    files,
                    new OpenFile.Settings(data, 1, threads, InstantSource.system()),
                    () -> path,
                    files.find(path).orElseThrow(),
                    BlockPool.forOneFile());
            file.append(ByteBuffer.allocate(5));
            proxy.toSender(Flow.DROP);
            Future<Boolean> commit = threads.submit(() -> file.commit(path, false));
            Await.until("the append has taken effect", Await.MAX_TIMEOUT, () -> size("/retried") == 5);
            proxy.cut();
            assertThat(catchThrowable(commit::get)).hasCauseInstanceOf(FilerException.class);
            proxy.toSender(Flow.PASS);

            Await.until(
                    "the retry succeeds",
                    Await.MAX_TIMEOUT,
                    () -> catchThrowable(() -> file.commit(path, false)) == null);

            assertThat(size("/retried")).isEqualTo(5);
        }
    }
}
