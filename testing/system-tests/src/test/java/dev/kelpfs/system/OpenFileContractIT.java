package dev.kelpfs.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.hadoop.KelpFileSystem;
import dev.kelpfs.system.OpenFileClient.Mode;
import dev.kelpfs.system.OpenFileClient.Writer;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.Flow;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.net.TcpProxy;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import org.apache.hadoop.conf.Configuration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * What an open file guarantees, through every adapter. The adapters reach the filer through a proxy that can lose
 * responses; the results are read directly from the filer.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OpenFileContractIT {
    private static final String HOST = "127.0.0.1";

    enum Adapter {
        NIO,
        SFTP,
        HADOOP,
        MOUNT
    }

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final Map<Adapter, OpenFileClient> clients = new EnumMap<>(Adapter.class);
    private WeedServer server;
    private TcpProxy proxy;
    private FilerClient filer;

    /** A second client, which bypasses the proxy. */
    private OpenFileClient other;

    private <T extends AutoCloseable> T owned(T resource) {
        resources.push(resource);
        return resource;
    }

    @BeforeAll
    void start() throws Exception {
        TestDirectory directory = owned(TestDirectory.create("open-file-contract"));
        server = owned(new WeedServer(directory, owned(new HttpFiles())))
                .withFiler()
                .start();
        ServerAddress direct = ServerAddress.parse(server.filer());
        filer = owned(FilerClient.connect(FilerClientOptions.of(direct)));
        proxy = owned(TcpProxy.start(
                "adapters", "filer", new InetSocketAddress(HOST, 0), new InetSocketAddress(HOST, direct.grpcPort())));
        String proxied = server.filer() + "." + proxy.address().getPort();

        int sftpPort = owned(PortPair.reserve()).http();
        Path users = Files.writeString(
                directory.resolve("users.json"),
                "[{\"Username\": \"u\", \"Password\": \"secret\", \"HomeDir\": \"/\"}]");
        owned(ManagedProcess.start(WeedLauncher.plan(
                "sftp",
                directory.path(),
                List.of("sftp", "-ip=" + HOST, "-port=" + sftpPort, "-filer=" + proxied, "-userStoreFile=" + users))));
        if (MountedDirectory.missing().isEmpty()) {
            MountedDirectory mount = owned(MountedDirectory.start(
                    "mounted", directory, server, "-filer=" + proxied, "-cacheDirWrite=" + directory.resolve("cache")));
            owned(mount::stop);
            clients.put(Adapter.MOUNT, new OpenFileClient.Nio(mount.resolve("")));
        }
        ProtocolClient.Sftp sftp = owned(ProtocolClient.Sftp.connect(HOST, awaitPort(sftpPort), "u", "secret", ""));
        clients.put(Adapter.SFTP, new OpenFileClient.Sftp(sftp.sftp()));
        clients.put(Adapter.NIO, nio(proxied));
        other = nio(server.filer());

        Configuration configuration = new Configuration();
        configuration.setInt("fs.seaweed.filer.port.grpc", proxy.address().getPort());
        KelpFileSystem hadoop = owned(new KelpFileSystem());
        hadoop.initialize(URI.create("seaweedfs://" + server.filer()), configuration);
        clients.put(Adapter.HADOOP, new OpenFileClient.Hadoop(hadoop));
    }

    private static int awaitPort(int port) throws InterruptedException {
        Await.until("the SFTP server listens", Await.MAX_TIMEOUT, () -> {
            new Socket(HOST, port).close();
            return true;
        });
        return port;
    }

    private OpenFileClient nio(String address) {
        Path root = Path.of(URI.create("kelp://" + address + "/"));
        owned(root.getFileSystem());
        return new OpenFileClient.Nio(root);
    }

    @AfterAll
    void stop() throws Exception {
        while (!resources.isEmpty()) resources.pop().close();
    }

    private OpenFileClient client(Adapter adapter) {
        assumeTrue(clients.containsKey(adapter), "FUSE is not available");
        return clients.get(adapter);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static void write(OpenFileClient client, String name, String text) throws IOException {
        try (Writer file = client.open(name, Mode.REPLACE)) {
            file.write(0, bytes(text));
        }
    }

    private byte[] stored(String name) throws IOException {
        try (InputStream in = filer.data().open(filer.find("/" + name).orElseThrow())) {
            return in.readAllBytes();
        }
    }

    private String text(String name) throws IOException {
        return new String(stored(name), UTF_8);
    }

    @ParameterizedTest
    @EnumSource
    void nextOpenSeesWhatWasClosed(Adapter adapter) throws Exception {
        String name = "closed-" + adapter;
        byte[] large = new Seed(1).bytes(9_000_000);
        try (Writer file = client(adapter).open(name, Mode.REPLACE)) {
            file.write(0, large);
        }
        assertThat(stored(name)).isEqualTo(large);
        assertThat(client(adapter).read(name)).isEqualTo(large);
        write(other, name, "replaced");
        assertThat(client(adapter).read(name)).isEqualTo(bytes("replaced"));
    }

    @ParameterizedTest
    @EnumSource
    void appendsToAndTruncatesInlineContent(Adapter adapter) throws Exception {
        for (String name : List.of("appended-" + adapter, "cut-" + adapter)) createInline(name);
        try (Writer file = client(adapter).open("appended-" + adapter, Mode.APPEND)) {
            file.write(5, bytes(", kelp"));
        }
        client(adapter).truncate("cut-" + adapter, 2);
        assertThat(text("appended-" + adapter)).isEqualTo("hello, kelp");
        assertThat(text("cut-" + adapter)).isEqualTo("he");
    }

    @ParameterizedTest
    @EnumSource(names = "HADOOP", mode = EnumSource.Mode.EXCLUDE)
    void writesToDeletedFileWithInlineContent(Adapter adapter) throws Exception {
        String name = "unlinked-" + adapter;
        createInline(name);
        try (Writer file = client(adapter).open(name, Mode.UPDATE)) {
            client(adapter).delete(name);
            file.write(1, bytes("a"));
            file.truncate(3);
        }
        assertThat(filer.find("/" + name)).isEmpty();
    }

    private void createInline(String name) throws IOException {
        filer.create(CreateEntryRequest.newBuilder()
                .setDirectory("/")
                .setEntry(Entry.newBuilder()
                        .setName(name)
                        .setContent(ByteString.copyFromUtf8("hello"))
                        .setAttributes(FuseAttributes.newBuilder().setFileMode(0644)))
                .build());
    }

    @ParameterizedTest
    @EnumSource
    void truncatesInsideEncryptedChunk(Adapter adapter) throws Exception {
        String name = "encrypted-" + adapter;
        byte[] content = new Seed(2).bytes(50_000);
        try (FilerClient encrypting = FilerClient.connect(
                FilerClientOptions.of(ServerAddress.parse(server.filer())).withEncryptedData())) {
            encrypting.data().store("/" + name, new ByteArrayInputStream(content), Entry.getDefaultInstance());
        }
        client(adapter).truncate(name, 10_000);
        assertThat(stored(name)).isEqualTo(Arrays.copyOf(content, 10_000));
    }

    @ParameterizedTest
    @EnumSource(names = "HADOOP", mode = EnumSource.Mode.EXCLUDE)
    void randomWritesAndTruncationsMatchAnArray(Adapter adapter) throws Exception {
        SplittableRandom random = Seed.announced("OpenFileContractIT").random();
        String name = "random-" + adapter;
        write(client(adapter), name, "");
        byte[] expected = new byte[0];
        for (int round = 0; round < 3; round++) {
            try (Writer file = client(adapter).open(name, Mode.UPDATE)) {
                for (int step = 0; step < 12; step++) {
                    if (random.nextInt(4) == 0) {
                        expected = Arrays.copyOf(expected, random.nextInt(expected.length + 1));
                        file.truncate(expected.length);
                        continue;
                    }
                    byte[] data = new byte[1 + random.nextInt(1 << random.nextInt(10, 24))];
                    random.nextBytes(data);
                    int offset = random.nextInt(expected.length + 1000);
                    expected = Arrays.copyOf(expected, Math.max(expected.length, offset + data.length));
                    System.arraycopy(data, 0, expected, offset, data.length);
                    file.write(offset, data);
                }
                assertThat(client(adapter).read(name)).as("its own writes").isEqualTo(expected);
            }
            assertThat(stored(name)).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @EnumSource(names = "HADOOP", mode = EnumSource.Mode.EXCLUDE)
    void concurrentWritersKeepEachOthersRanges(Adapter adapter) throws Exception {
        String name = "ranges-" + adapter;
        write(other, name, "......");
        try (Writer file = client(adapter).open(name, Mode.UPDATE)) {
            file.write(0, bytes("AAA"));
            try (Writer second = other.open(name, Mode.UPDATE)) {
                second.write(2, bytes("BBB"));
            }
        }
        assertThat(text(name)).as("the last commit wins where they overlap").isEqualTo("AAABB.");
    }

    @ParameterizedTest
    @EnumSource(names = "HADOOP", mode = EnumSource.Mode.EXCLUDE)
    void concurrentAppendsDoNotOverwriteEachOther(Adapter adapter) throws Exception {
        String name = "appends-" + adapter;
        write(other, name, "0");
        try (Writer file = client(adapter).open(name, Mode.APPEND)) {
            file.write(1, bytes("AA"));
            try (Writer second = other.open(name, Mode.APPEND)) {
                second.write(1, bytes("B"));
            }
        }
        assertThat(text(name)).isEqualTo("0BAA");
    }

    @Test
    void secondHadoopWriterFencesTheFirst() throws Exception {
        OpenFileClient hadoop = client(Adapter.HADOOP);
        write(hadoop, "fenced", "0");
        Writer first = hadoop.open("fenced", Mode.APPEND);
        first.write(1, bytes("AA"));
        try (Writer second = hadoop.open("fenced", Mode.APPEND)) {
            second.write(1, bytes("B"));
        }
        assertThatThrownBy(first::close).isInstanceOf(IOException.class);
        assertThat(text("fenced")).isEqualTo("0B");
    }

    /** Hadoop fences the writer instead, as HBase expects. */
    @ParameterizedTest
    @EnumSource(names = "HADOOP", mode = EnumSource.Mode.EXCLUDE)
    void writesFollowOwnRename(Adapter adapter) throws Exception {
        String name = "renamed-" + adapter;
        try (Writer file = client(adapter).open(name, Mode.REPLACE)) {
            file.write(0, bytes("one "));
            client(adapter).rename(name, name + "-new");
            file.write(4, bytes("two"));
        }
        assertThat(text(name + "-new")).isEqualTo("one two");
        assertThat(filer.find("/" + name)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void writesNeverReachTheFileThatTookOverTheName(Adapter adapter) throws Exception {
        String name = "displaced-" + adapter;
        write(client(adapter), name, "old");
        Writer file = client(adapter).open(name, Mode.APPEND);
        file.write(3, bytes("er"));
        other.rename(name, name + "-away");
        write(other, "successor-" + adapter, "new");
        other.rename("successor-" + adapter, name);
        Throwable failure = catchThrowable(file::close);
        assertThat(text(name)).isEqualTo("new");
        if (failure == null) assertThat(text(name + "-away")).isEqualTo("older");
    }

    @ParameterizedTest
    @EnumSource
    void deletedFileDoesNotReappear(Adapter adapter) throws Exception {
        String name = "deleted-" + adapter;
        Writer file = client(adapter).open(name, Mode.REPLACE);
        file.write(0, bytes("one"));
        client(adapter).delete(name);
        file.write(3, bytes("two"));
        if (adapter == Adapter.HADOOP) assertThatThrownBy(file::close).isInstanceOf(IOException.class);
        else file.close();
        assertThat(filer.find("/" + name)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void appendWhoseResponseIsLostIsAppliedOnce(Adapter adapter) throws Exception {
        String name = "lost-" + adapter;
        write(client(adapter), name, "0");
        try (Writer file = client(adapter).open(name, Mode.APPEND)) {
            file.write(1, bytes("A"));
            FutureTask<Throwable> sync = new FutureTask<>(() -> catchThrowable(file::sync));
            proxy.toSender(Flow.DROP);
            try {
                Thread.ofPlatform().start(sync);
                Await.until(
                        "the append is applied",
                        Await.MAX_TIMEOUT,
                        () -> text(name).equals("0A"));
            } finally {
                proxy.cut();
                proxy.toSender(Flow.PASS);
            }
            assertThat(sync.get()).isNull();
            file.write(2, bytes("B"));
        }
        assertThat(text(name)).isEqualTo("0AB");
    }

    @Test
    void syncedWritesSurviveKilledServerAndFilesStayOpen() throws Exception {
        Map<String, Writer> files = new HashMap<>();
        for (Adapter adapter : clients.keySet()) {
            Writer file = client(adapter).open("killed-" + adapter, Mode.REPLACE);
            files.put("killed-" + adapter, file);
            file.write(0, bytes("synced"));
            file.sync();
            file.write(6, bytes(" buffered"));
        }
        server.process().kill();
        server.start();
        for (Map.Entry<String, Writer> file : files.entrySet()) {
            // Starting a process closes its copy of the mount's descriptor, which commits the rest.
            assertThat(text(file.getKey())).as(file.getKey()).isIn("synced", "synced buffered");
            file.getValue().close();
            assertThat(text(file.getKey())).as(file.getKey()).isEqualTo("synced buffered");
        }
    }
}
