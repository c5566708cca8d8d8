package dev.kelpfs.system;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kelpfs.core.FileId;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import java.io.ByteArrayOutputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** Exercises every client protocol end to end against one shared {@code weed server} process. */
@ExtendWith(TestDirectories.class)
// A blocked FUSE call cannot be interrupted, so the timeout needs a separate thread.
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ProtocolSmokeTest {
    private static final String HOST = "127.0.0.1";
    private static final String ACCESS_KEY = "smoke";
    private static final String SECRET_KEY = "smoke-secret";
    private static final String IDENTITIES = """
            {"identities": [{"name": "%1$s", "credentials": [{"accessKey": "%1$s", "secretKey": "%2$s"}], "actions": ["Admin"]}]}
            """.formatted(ACCESS_KEY, SECRET_KEY);

    private static final String BUCKET = "smoke";
    private static final String BUCKET_PATH = "/buckets/" + BUCKET;
    private static final String LARGE_FILE = "multi-chunk";
    private static final String LARGE_FILE_PATH = BUCKET_PATH + "/" + LARGE_FILE;
    /** Spans three chunks of 1 MiB, the last one partially. */
    private static final byte[] LARGE_CONTENT = randomAscii(1, 2_500_000);

    private static final HttpFiles HTTP = new HttpFiles(Await.MAX_TIMEOUT);
    private static final PortPair S3_PORT = PortPair.reserve();
    private static final PortPair WEBDAV_PORT = PortPair.reserve();
    private static final PortPair SFTP_PORT = PortPair.reserve();

    private static TestDirectory directory;
    private static WeedServer server;
    private static @Nullable MountedDirectory mount;

    /** Lists the protocols that have a {@link ProtocolClient}. Blob HTTP and the shell have dedicated tests. */
    enum Protocol {
        FILER_HTTP,
        S3,
        WEBDAV,
        SFTP,
        HADOOP,
        NIO,
        FUSE
    }

    @BeforeAll
    static void startServer(TestDirectory classDirectory) throws Exception {
        directory = classDirectory;
        Path identities = Files.writeString(directory.resolve("s3.json"), IDENTITIES);
        server = new WeedServer(
                directory,
                HTTP,
                "-filer.maxMB=1",
                "-volume.max=100",
                "-s3",
                "-s3.port=" + S3_PORT.http(),
                "-s3.config=" + identities,
                "-webdav",
                "-webdav.port=" + WEBDAV_PORT.http(),
                "-sftp",
                "-sftp.port=" + SFTP_PORT.http());
        server.withFiler().start();
        for (PortPair port : List.of(S3_PORT, WEBDAV_PORT, SFTP_PORT)) {
            server.process().awaitUntil("port " + port.http() + " accepts connections", Await.MAX_TIMEOUT, () -> {
                try (Socket socket = new Socket(HOST, port.http())) {
                    return socket.isConnected();
                }
            });
        }
        try (ProtocolClient.S3 s3 = connectS3()) {
            s3.createBucket();
            s3.write(LARGE_FILE, LARGE_CONTENT);
        }
    }

    @AfterAll
    static void stopServer() throws InterruptedException {
        try (HTTP;
                S3_PORT;
                WEBDAV_PORT;
                SFTP_PORT;
                WeedServer _ = server;
                MountedDirectory mounted = mount) {
            // Killing the process would leave a stale mount point behind.
            if (mounted != null) {
                mounted.stop();
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void writesReadsListsAndDeletes(Protocol protocol) throws Exception {
        String name = "written-via-" + protocol;
        String filerUrl = server.filer() + BUCKET_PATH + "/" + name;
        byte[] content = new Seed(protocol.ordinal()).bytes(100_000);
        try (ProtocolClient client = connect(protocol)) {
            client.write(name, content);
            assertArrayEquals(content, client.read(name));
            assertArrayEquals(content, get(filerUrl).body(), "content at the filer");
            assertThat(client.list()).contains(name, LARGE_FILE);

            client.delete(name);
            assertThat(client.list()).contains(LARGE_FILE).doesNotContain(name);
            assertThat(HTTP.get(filerUrl).status()).isEqualTo(404);
        }
    }

    /** Blobs cannot be listed, so this test looks up the volume's locations instead. */
    @Test
    void blobHttpWritesReadsLooksUpAndDeletes() throws Exception {
        byte[] content = new Seed(100).bytes(100_000);
        HttpFiles.Assignment assigned = HTTP.assign(server.master());
        String url = assigned.url() + "/" + assigned.id();

        assertThat(HTTP.postForm(url, "blob", "application/octet-stream", content)
                        .status())
                .isEqualTo(201);
        assertArrayEquals(content, get(url).body());
        assertThat(lookUp(assigned.id())).isEqualTo(url);

        assertThat(HTTP.delete(url).status()).isEqualTo(202);
        assertThat(HTTP.get(url).status()).isEqualTo(404);
    }

    /** The shell cannot upload content, so it writes by creating a directory and moving a file into it. */
    @Test
    void shellWritesReadsListsAndDeletes() throws Exception {
        FilerTree filer = new FilerTree(HTTP, server.filer());
        filer.put("/shell/source", "shell-content\n");

        String output = shell(
                "fs.mkdir /shell/dir",
                "fs.mv /shell/source /shell/dir/moved",
                "fs.cat /shell/dir/moved",
                "fs.ls /shell/dir",
                "fs.rm /shell/dir/moved");

        assertThat(output.lines()).containsSubsequence("shell-content", "moved");
        assertThat(filer.all("/shell")).containsOnlyKeys("/shell/dir");
    }

    @ParameterizedTest
    @EnumSource
    void readsMultiChunkS3Object(Protocol protocol) throws Exception {
        try (ProtocolClient client = connect(protocol)) {
            assertArrayEquals(LARGE_CONTENT, client.read(LARGE_FILE));
        }
    }

    @Test
    void blobHttpReadsChunksOfS3Object() throws Exception {
        JsonNode metadata =
                get(server.filer() + LARGE_FILE_PATH + "?metadata=true").json();
        List<JsonNode> chunks = metadata.path("chunks")
                .valueStream()
                .sorted(Comparator.comparingLong(chunk -> chunk.path("offset").asLong(0)))
                .toList();
        assertThat(chunks).hasSizeGreaterThan(1);

        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (JsonNode chunk : chunks) {
            content.writeBytes(
                    get(lookUp(FileId.parse(chunk.get("file_id").asString()))).body());
        }
        assertArrayEquals(LARGE_CONTENT, content.toByteArray());
    }

    @Test
    void shellReadsMultiChunkS3Object() throws Exception {
        assertArrayEquals(LARGE_CONTENT, shell("fs.cat " + LARGE_FILE_PATH).getBytes(US_ASCII));
    }

    private static ProtocolClient connect(Protocol protocol) throws Exception {
        return switch (protocol) {
            case FILER_HTTP -> new ProtocolClient.FilerHttp(HTTP, server.filer() + BUCKET_PATH);
            case S3 -> connectS3();
            case WEBDAV ->
                new ProtocolClient.WebDav(HTTP, HOST + ":" + WEBDAV_PORT.http() + BUCKET_PATH, ACCESS_KEY, SECRET_KEY);
            case SFTP -> ProtocolClient.Sftp.connect(HOST, SFTP_PORT.http(), ACCESS_KEY, SECRET_KEY, BUCKET_PATH);
            case HADOOP -> ProtocolClient.Hadoop.connect(server.filer(), BUCKET_PATH);
            case NIO -> new ProtocolClient.Nio(Path.of(URI.create("kelp://" + server.filer() + BUCKET_PATH)));
            case FUSE -> new ProtocolClient.Nio(sharedMount().resolve("buckets").resolve(BUCKET));
        };
    }

    private static ProtocolClient.S3 connectS3() {
        return ProtocolClient.S3.connect(HOST + ":" + S3_PORT.http(), ACCESS_KEY, SECRET_KEY, BUCKET);
    }

    /** Mounts the filer on first use, or skips the calling test if FUSE is unavailable. */
    private static MountedDirectory sharedMount() throws Exception {
        Optional<String> missing = MountedDirectory.missing();
        assumeTrue(missing.isEmpty(), () -> "FUSE is unavailable: cannot access " + missing.orElseThrow());
        if (mount == null) {
            mount = MountedDirectory.start("mount", directory, server);
        }
        return mount;
    }

    /** Runs the commands in one {@code weed shell} process and returns its standard output. */
    private static String shell(String... commands) throws Exception {
        ToolResult shell = ToolResult.run(
                directory,
                String.join("\n", commands),
                "shell",
                "-master=" + server.master(),
                "-filer=" + server.filer());
        assertThat(shell.code()).as("exit code; stderr: %s", shell.err()).isZero();
        return shell.out();
    }

    /** Returns the URL of a blob according to the master. */
    private static String lookUp(FileId id) throws Exception {
        return get(server.master() + "/dir/lookup?volumeId=" + id.volume())
                        .json()
                        .at("/locations/0/url")
                        .asString() + "/" + id;
    }

    private static FullResponse get(String url) throws Exception {
        FullResponse response = HTTP.get(url);
        assertThat(response.status()).as("GET %s: %s", url, response).isEqualTo(200);
        return response;
    }

    /**
     * Generates ASCII content, because the shell's output is captured as text. The length must be a multiple of four.
     */
    private static byte[] randomAscii(long seed, int length) {
        return Base64.getEncoder().encode(new Seed(seed).bytes(length / 4 * 3));
    }
}
