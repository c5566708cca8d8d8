package dev.kelpfs.filer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.fs.FileLocks;
import dev.kelpfs.fs.FilerFiles;
import dev.kelpfs.serving.Server;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.Flow;
import dev.kelpfs.testkit.net.TcpProxy;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.PosixLockOp;
import dev.kelpfs.wire.filer.PosixLockRange;
import dev.kelpfs.wire.filer.PosixLockRequest;
import dev.kelpfs.wire.filer.PosixLockResponse;
import dev.kelpfs.wire.kelp.EntriesGrpc;
import dev.kelpfs.wire.kelp.EntryModification;
import dev.kelpfs.wire.kelp.FileLockRequest;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests that a client and the filer agree on the client's file locks, whatever happens to its requests. */
class FileLocksIT {
    private static final int WRITE = 2;

    /** Renews locks a thousand times as often as usual. */
    private static final Ticker FAST = new Ticker() {
        @Override
        public long nanos() {
            return System.nanoTime() * 1000;
        }

        @Override
        public void sleep(Duration time) throws InterruptedException {
            TimeUnit.NANOSECONDS.sleep(time.toNanos() / 1000);
        }
    };

    private static TestDirectory directory;
    private static FilerCluster cluster;
    private static Server first;
    private static Server second;
    private static FilerClient client;
    private static FileLocks<String> observer;

    private long sequence = 1;

    @BeforeAll
    static void start() throws IOException {
        directory = TestDirectory.create("file-locks");
        cluster = FilerCluster.start(directory);
        first = cluster.filer("first", config -> config.with(FilerConfig.GROUP, "pair"));
        second = cluster.filer("second", config -> config.with(FilerConfig.GROUP, "pair"));
        client = FilerClient.connect(FilerClientOptions.of(first.address()));
        observer = new FileLocks<>(client, FAST, 100);
    }

    @AfterAll
    static void stop() throws IOException {
        client.close();
        cluster.close();
        directory.close();
    }

    @Test
    void delayedRequestsDoNotUndoNewerOnes() throws Exception {
        Await.until("a lock is granted", Await.MAX_TIMEOUT, () -> lockAgain("/delayed"));

        for (PosixLockOp delayed : List.of(PosixLockOp.UNLOCK, PosixLockOp.RELEASE_POSIX_OWNER, PosixLockOp.KEEP_ALIVE))
            assertStale(delayed, "/delayed");
        assertThat(isLocked("/delayed", 0)).isTrue();

        send(first, PosixLockOp.UNLOCK, "/delayed", ++sequence);
        assertStale(PosixLockOp.TRY_LOCK, "/delayed");
        assertThat(isLocked("/delayed", 0)).isFalse();
    }

    private boolean lockAgain(String path) {
        return send(first, PosixLockOp.TRY_LOCK, path, ++sequence).getGranted();
    }

    private void assertStale(PosixLockOp operation, String path) {
        for (Server filer : List.of(first, second)) {
            assertThatThrownBy(() -> send(filer, operation, path, sequence - 1))
                    .isInstanceOf(StatusRuntimeException.class)
                    .hasMessageContaining("ABORTED");
        }
    }

    @Test
    void renewalsNeitherDropNorRestoreLocks() throws Exception {
        try (FileLocks<String> locks = new FileLocks<>(client, FAST, 300)) {
            locks.acquire("one", "/renewed", at(0), true);
            for (int i = 0; i < 100; i++) {
                // A second open file with the same path shares the key.
                String file = i % 2 == 0 ? "one" : "two";
                locks.acquire(file, "/renewed", at(1), true);
                assertThat(isLocked("/renewed", 1)).isTrue();
                assertThat(isLocked("/renewed", 0)).isTrue();
                locks.release(file, "/renewed", at(1));
                assertThat(isLocked("/renewed", 1)).isFalse();
            }
        }
    }

    @Test
    void lockWithALostResponseIsReleasedWhileTheSessionLives() throws Exception {
        InetAddress local = InetAddress.getLoopbackAddress();
        InetSocketAddress target = new InetSocketAddress(local, first.address().grpcPort());
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                TcpProxy proxy = TcpProxy.start("client", "filer", new InetSocketAddress(local, 0), target);
                FilerClient impatient = FilerClient.connect(FilerClientOptions.of(new ServerAddress(
                                "127.0.0.1", 1, proxy.address().getPort()))
                        .withRetryTimeout(Duration.ZERO));
                FileLocks<String> locks = new FileLocks<>(impatient, FAST, 400)) {
            locks.acquire("kept", "/kept", at(0), true);
            proxy.toSender(Flow.DROP);
            Future<Boolean> lost = threads.submit(() -> locks.acquire("lost", "/lost", at(0), true));
            Await.until("the lock is granted", Await.MAX_TIMEOUT, () -> isLocked("/lost", 0));
            proxy.cut();
            proxy.toSender(Flow.PASS);
            assertThatThrownBy(lost::get).hasCauseInstanceOf(FilerException.class);

            Await.until("the lock is released", Await.MAX_TIMEOUT, () -> !isLocked("/lost", 0));

            assertThat(isLocked("/kept", 0)).isTrue();
        }
    }

    @Test
    void everyFilerRejectsACommitWhoseLeaseIsNotValid() throws Exception {
        EntryPath path = EntryPath.parse("/fenced");
        client.data().store(path.toString(), InputStream.nullInputStream(), Entry.getDefaultInstance());
        try (FileLocks<String> locks = new FileLocks<>(client, FAST, 500)) {
            locks.acquire("fenced", path.toString(), at(0), true);
            int uid = 0;
            for (Server filer : List.of(first, second)) {
                try (FilerClient writer = FilerClient.connect(FilerClientOptions.of(filer.address()))) {
                    FilerFiles files = new FilerFiles(writer, List.of());
                    EntryModification.Builder change =
                            EntryModification.newBuilder().setUid(++uid);
                    change.getIdBuilder().setLease(locks.lease("fenced"));
                    files.modify(path, change);
                    change.setUid(99).getIdBuilder().setLease(77);

                    assertThatThrownBy(() -> files.modify(path, change)).hasMessageContaining("fenced: the lease");
                    assertThat(files.find(path).orElseThrow().getAttributes().getUid())
                            .isEqualTo(uid);
                }
            }
        }
    }

    private static PosixLockResponse send(Server filer, PosixLockOp operation, String path, long sequence) {
        PosixLockRequest.Builder request = PosixLockRequest.newBuilder()
                .setOp(operation)
                .setKey(path)
                .setLock(at(0).toBuilder().setSid(2));
        return EntriesGrpc.newBlockingStub(cluster.channels().to(filer.address()))
                .lock(FileLockRequest.newBuilder()
                        .setRequest(request)
                        .setSequence(sequence)
                        .build());
    }

    private static boolean isLocked(String path, long offset) throws IOException {
        return observer.findConflict(path, path, at(offset)).isPresent();
    }

    private static PosixLockRange at(long offset) {
        return PosixLockRange.newBuilder()
                .setType(WRITE)
                .setStart(offset)
                .setEnd(offset)
                .build();
    }
}
