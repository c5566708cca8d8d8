package dev.kelpfs.mount;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.ChunkManifests;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.ForwardingDisk;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.filer.cluster.Cluster;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.ClusterRuntime;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.fs.FilerFiles;
import dev.kelpfs.mount.filer.IdMap;
import dev.kelpfs.mount.kernel.Restart;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.Flow;
import dev.kelpfs.testkit.net.TcpProxy;
import dev.kelpfs.testkit.process.ClientPrograms;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.EntryModification;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Uses mounts in this process while other clients change their files and their connections fail. */
@ExtendWith(TestDirectories.class)
class MountedFilesIT {
    private static final AtomicLong SKIPPED_NANOS = new AtomicLong();

    /** Lets leases expire without waiting for them. */
    private static final Ticker FILER_TICKER = new Ticker() {
        @Override
        public long nanos() {
            return System.nanoTime() + SKIPPED_NANOS.get();
        }

        @Override
        public void sleep(Duration time) throws InterruptedException {
            Ticker.system().sleep(time);
        }
    };

    private static TestDirectory directory;
    private static ClusterRuntime runtime;
    private static Cluster cluster;
    private static FilerClient other;
    private static Mounted mounted;

    /** A mount whose connection to the filer can be broken, and which does not retry requests. */
    private static final class Mounted implements AutoCloseable {
        final TcpProxy network;
        final Path spool;
        private final Path root;
        private final FilerClient client;
        private final Mount mount;

        Mounted(String name, Disk disk, InstantSource clock) throws IOException {
            InetAddress local = InetAddress.getLoopbackAddress();
            network = TcpProxy.start(
                    "mount",
                    "filer",
                    new InetSocketAddress(local, 0),
                    new InetSocketAddress(local, cluster.filer().address().grpcPort()));
            client = FilerClient.connect(FilerClientOptions.of(new ServerAddress(
                            local.getHostAddress(), 1, network.address().getPort()))
                    .withRetryTimeout(Duration.ZERO));
            root = Files.createDirectories(directory.resolve(name));
            spool = directory.resolve(name + "-spool");
            MountOptions options = new MountOptions(
                    "/",
                    root.toString(),
                    name,
                    Placement.DEFAULT,
                    1 << 20,
                    32 << 20,
                    false,
                    false,
                    IdMap.parse(""),
                    IdMap.parse(""),
                    0755,
                    false,
                    Duration.ofMinutes(1).toNanos(),
                    spool);
            mount = Mount.open(client, options, disk, clock, Ticker.system(), new Random(), Restart.NONE);
        }

        Mounted(String name) throws IOException {
            this(name, RealDisk.create(), InstantSource.system());
        }

        Path resolve(String name) {
            return root.resolve(name);
        }

        void disconnect() {
            network.refuseNew();
            network.cut();
        }

        void awaitEmptySpool() throws Exception {
            Await.until("the spool is empty", Await.MAX_TIMEOUT, () -> {
                try (Stream<Path> files = Files.list(spool)) {
                    return files.allMatch(file -> file.toString().endsWith(".refused"));
                }
            });
        }

        @Override
        public void close() throws IOException {
            mount.close();
            client.close();
            network.close();
        }
    }

    @BeforeAll
    static void start(TestDirectory temporary) throws IOException {
        boolean mayMount =
                System.getProperty("user.name").equals("root") || Files.isExecutable(Path.of("/usr/bin/fusermount3"));
        assumeTrue(mayMount && Files.isWritable(Path.of("/dev/fuse")), "FUSE is not available");
        directory = temporary;
        runtime = new ClusterRuntime(RealDisk.create());
        cluster = new ClusterBuilder(runtime::environment)
                .add(ClusterBuilder.master(directory.resolve("master"), identity()))
                .add(ClusterBuilder.volumeServer(Files.createDirectory(directory.resolve("data")), identity()))
                .start();
        cluster.add(
                ClusterBuilder.filer(directory.resolve("filer"), identity()),
                () -> runtime.environment(runtime.disk(), FILER_TICKER));
        other = FilerClient.connect(FilerClientOptions.of(cluster.filer().address()));
        mounted = new Mounted("shared");
    }

    @AfterAll
    static void stop() throws IOException {
        if (cluster == null) return;
        mounted.close();
        other.close();
        cluster.close();
        runtime.close();
    }

    private static void store(String path, byte[] content) throws IOException {
        other.data().store(path, new ByteArrayInputStream(content), Entry.getDefaultInstance());
    }

    private static String content(String path) throws IOException {
        try (InputStream in = other.data().open(other.find(path).orElseThrow())) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    @Test
    void readerOfAReplacedFileNeverContinuesInTheNewOne() throws Exception {
        byte[] old = new Seed(1).bytes(24 << 20);
        byte[] replacement = new Seed(2).bytes(old.length);
        store("/replaced", old);
        try (InputStream in = Files.newInputStream(mounted.resolve("replaced"))) {
            in.skipNBytes(in.readNBytes(1 << 20).length);
            store("/replaced", replacement);
            assertThat(Arrays.equals(Files.readAllBytes(mounted.resolve("replaced")), replacement))
                    .isTrue();

            try {
                assertThat(Arrays.equals(in.readNBytes(old.length), Arrays.copyOfRange(old, 2 << 20, old.length)))
                        .isTrue();
            } catch (IOException e) {
                assertThat(e).hasMessageContaining("Stale file handle");
            }
        }
    }

    @Test
    void replacingOneNameKeepsTheOtherHardLink() throws Exception {
        Files.writeString(mounted.resolve("first"), "the old content");
        Files.createLink(mounted.resolve("second"), mounted.resolve("first"));
        store("/first", "new".getBytes(UTF_8));

        assertThat(Files.readString(mounted.resolve("second"))).isEqualTo("the old content");
        assertThat(Files.readString(mounted.resolve("first"))).isEqualTo("new");
        assertThat(Files.isSameFile(mounted.resolve("first"), mounted.resolve("second")))
                .isFalse();
    }

    @Test
    void findsTheDataOfAnUnlinkedFile() throws Exception {
        new ClientPrograms(directory)
                .succeeds("perl", "-e", """
                open(my $file, '+>', $ARGV[0]) or die $!;
                unlink $ARGV[0] or die $!;
                syswrite($file, 'x' x 100000) or die $!;
                (sysseek($file, 0, 3) // die "SEEK_DATA: $!") == 0 or die 'wrong start';
                sysseek($file, 0, 4) == 100000 or die 'wrong end'""", mounted.resolve("unlinked").toString());
    }

    @Test
    void truncatesAFileWhoseChunksAreInAManifest() throws Exception {
        EntryPath path = EntryPath.parse("/folded");
        FilerFiles files = new FilerFiles(other, List.of());
        store("/folded", new byte[0]);
        FileChunk chunk = files.storeChunk(path, "0123".getBytes(UTF_8), WriteSpec.of("", 4));
        EntryModification.Builder scattered = EntryModification.newBuilder();
        for (int i = 0; i <= ChunkManifests.CHUNKS_PER_MANIFEST; i++)
            scattered.addChunks(chunk.toBuilder().setOffset(i * 8L));
        files.modify(path, scattered);
        assertThat(files.find(path).orElseThrow().getChunks(0).getIsChunkManifest())
                .isTrue();

        try (FileChannel file = FileChannel.open(mounted.resolve("folded"), WRITE)) {
            file.truncate(10);
        }
        assertThat(content("/folded")).isEqualTo("0123\0\0\0\0" + "01");
    }

    @Test
    void rejectedCommitAffectsOnlyItsOwnFile() throws Exception {
        EntryPath path = EntryPath.parse("/broken");
        FilerFiles files = new FilerFiles(other, List.of());
        store("/broken", new byte[0]);
        // The filer cannot cut into a manifest that does not parse.
        FileChunk garbage = files.storeChunk(path, new byte[] {-1, -1}, WriteSpec.of("", 2));
        files.modify(
                path,
                EntryModification.newBuilder()
                        .addChunks(garbage.toBuilder().setIsChunkManifest(true).setSize(100)));
        try (Mounted first = new Mounted("rejected")) {
            FileChannel file = FileChannel.open(first.resolve("broken"), WRITE).truncate(10);
            assertThatThrownBy(file::close).isInstanceOf(IOException.class);

            Files.writeString(first.resolve("healthy"), "one");
        }
        try (Mounted second = new Mounted("rejected")) {
            Await.until(
                    "other files can be written",
                    Await.MAX_TIMEOUT,
                    () -> catchThrowable(() -> Files.writeString(second.resolve("healthy"), "two")) == null);
        }
        assertThat(content("/healthy")).isEqualTo("two");
    }

    @Test
    void directoryKeepsTheTimeThatIsSetAfterItsEntries() throws Exception {
        FileTime time = FileTime.from(Instant.parse("2020-01-01T00:00:00Z"));
        try (Mounted own = new Mounted("times")) {
            Path copy = Files.createDirectory(own.resolve("copy"));
            Files.writeString(copy.resolve("file"), "");
            Files.setLastModifiedTime(copy, time);
        }
        assertThat(Files.getLastModifiedTime(mounted.resolve("copy"))).isEqualTo(time);
    }

    @Test
    void writesUnderALockThatWentToAnotherClientAreRejected() throws Exception {
        store("/locked", "0".getBytes(UTF_8));
        try (Mounted paused = new Mounted("paused");
                FileChannel next = FileChannel.open(mounted.resolve("locked"), WRITE)) {
            FileChannel stale = FileChannel.open(paused.resolve("locked"), WRITE);
            FileLock lost = stale.lock(0, 1, false);
            stale.write(UTF_8.encode("1"), 0);
            stale.force(true);
            Await.until("the lock goes to another mount", Await.MAX_TIMEOUT, () -> {
                SKIPPED_NANOS.addAndGet(Duration.ofSeconds(20).toNanos());
                try (FileLock lock = next.tryLock(0, 1, false)) {
                    return lock != null && next.write(UTF_8.encode("2"), 0) == 1;
                }
            });

            stale.write(UTF_8.encode("3"), 0);
            assertThatThrownBy(() -> stale.force(true)).isInstanceOf(IOException.class);
            assertThatThrownBy(lost::release).isInstanceOf(IOException.class);
            assertThat(Files.readString(paused.resolve("locked"))).isEqualTo("2");
            assertThatThrownBy(() -> stale.force(true))
                    .as("the discarded writes are reported")
                    .isInstanceOf(IOException.class);
            assertThat(content("/locked")).isEqualTo("2");

            try (FileChannel again = FileChannel.open(paused.resolve("locked"), WRITE)) {
                again.lock(1, 1, false);
                again.write(UTF_8.encode("4"), 1);
            }
            assertThatThrownBy(stale::close).isInstanceOf(IOException.class);
        }
        assertThat(content("/locked")).isEqualTo("24");
    }

    /** In such a bucket, an empty file is still being committed after its close has returned. */
    @Test
    void truncationRightAfterACloseIsKept() throws Exception {
        Entry.Builder bucket = NewEntries.of(EntryMode.DIRECTORY | 0777, Instant.now())
                .putExtended("Seaweed-X-Amz-Versioning", ByteString.copyFromUtf8("Enabled"));
        other.create(EntryName.of("/buckets/versioned").creation(bucket.build()).build());
        new ClientPrograms(directory)
                .succeeds(
                        "perl", "-e", """
                for my $i (1 .. 100) {
                    open(my $file, '>', "$ARGV[0]/$i") or die $!;
                    close($file) or die $!;
                    truncate("$ARGV[0]/$i", $i) or die $!;
                    -s "$ARGV[0]/$i" == $i or die "file $i is not extended";
                }""", mounted.resolve("buckets/versioned").toString());

        FilerFiles files = new FilerFiles(other, List.of());
        for (Entry file : files.list(EntryPath.parse("/buckets/versioned")).toList())
            assertThat(file.getAttributes().getFileSize()).hasToString(file.getName());
    }

    /** Leaves an append to a file with the content "0" in the spool of an unmounted directory. */
    private static void spoolAppend(String name, boolean reachesFiler) throws Exception {
        store("/" + name, "0".getBytes(UTF_8));
        try (Mounted first = new Mounted(name)) {
            failAppend(first, name, reachesFiler);
        }
    }

    private static void failAppend(Mounted mount, String name, boolean reachesFiler) throws Exception {
        FileChannel file = FileChannel.open(mount.resolve(name), APPEND);
        file.write(ByteBuffer.wrap("A".getBytes(UTF_8)));
        if (reachesFiler) mount.network.toSender(Flow.DROP);
        else mount.disconnect();
        CompletableFuture<Throwable> closing =
                CompletableFuture.supplyAsync(() -> catchThrowable(file::close), Thread::startVirtualThread);
        if (reachesFiler) {
            Await.until(
                    "the append has taken effect",
                    Await.MAX_TIMEOUT,
                    () -> content("/" + name).equals("0A"));
            mount.disconnect();
        }
        assertThat(closing.get()).isInstanceOf(IOException.class);
    }

    @Test
    void spooledAppendWhoseResponseWasLostIsNotReplayed() throws Exception {
        spoolAppend("lost", true);
        try (Mounted next = new Mounted("lost")) {
            next.awaitEmptySpool();
        }
        assertThat(content("/lost")).isEqualTo("0A");
    }

    /** Returns a disk on which a mount cannot note that a spooled change is committed, as if it crashed first. */
    private static Disk withoutDeletions(AtomicBoolean wasTried) {
        return new ForwardingDisk(RealDisk.create()) {
            @Override
            public void delete(Path path) throws IOException {
                if (path.getFileName().toString().contains(".")) {
                    super.delete(path);
                    return;
                }
                wasTried.set(true);
                throw new IOException("crashed");
            }
        };
    }

    @Test
    void replayThatCrashesAfterItsCommitIsNotRepeated() throws Exception {
        spoolAppend("crashed", false);
        Files.writeString(mounted.resolve("crashed"), "b", APPEND);
        AtomicBoolean hasCrashed = new AtomicBoolean();
        try (Mounted _ = new Mounted("crashed", withoutDeletions(hasCrashed), InstantSource.system())) {
            Await.until("the append is replayed", Await.MAX_TIMEOUT, hasCrashed::get);
        }
        try (Mounted next = new Mounted("crashed")) {
            next.awaitEmptySpool();
        }
        assertThat(content("/crashed")).isEqualTo("0bA");
    }

    @Test
    void retryThatCrashesAfterItsCommitIsNotReplayed() throws Exception {
        store("/retried", "0".getBytes(UTF_8));
        AtomicBoolean hasCrashed = new AtomicBoolean();
        try (Mounted first = new Mounted("retried", withoutDeletions(hasCrashed), InstantSource.system())) {
            failAppend(first, "retried", false);
            first.network.acceptNew();
            Await.until("the commit is retried", Await.MAX_TIMEOUT, hasCrashed::get);
        }
        try (Mounted next = new Mounted("retried")) {
            next.awaitEmptySpool();
        }
        assertThat(content("/retried")).isEqualTo("0A");
    }

    @Test
    void appendThatFilersMayHaveForgottenGoesToAnotherFile() throws Exception {
        store("/late", "0".getBytes(UTF_8));
        try (Mounted first = new Mounted("late")) {
            FileChannel file = FileChannel.open(first.resolve("late"), APPEND);
            // More than the uploads that may be in flight, so that the spooled change has chunks.
            file.write(UTF_8.encode("A".repeat(7 << 20)));
            first.disconnect();
            assertThatThrownBy(file::close).isInstanceOf(IOException.class);
            Await.until("a retry is recorded", Await.MAX_TIMEOUT, () -> {
                try (Stream<Path> files = Files.list(first.spool)) {
                    return ByteBuffer.wrap(Files.readAllBytes(files.findAny().orElseThrow()))
                                    .getLong(24)
                            > 0;
                }
            });
        }
        Files.writeString(mounted.resolve("late"), "b", APPEND);
        try (Mounted next = new Mounted(
                "late", RealDisk.create(), InstantSource.offset(InstantSource.system(), Duration.ofDays(2)))) {
            next.awaitEmptySpool();
        }
        assertThat(content("/late")).isEqualTo("0b");
        assertThat(content("/" + other.list("/", "late.unstored-").next().getName()))
                .isEqualTo("\0" + "A".repeat(7 << 20));
    }
}
