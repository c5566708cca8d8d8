package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * Runs the steps in {@code docs/moving-from-seaweedfs.md} as a reader would, on data directories written by SeaweedFS.
 */
@ExtendWith(TestDirectories.class)
class MovingGuideIT {
    private static final String PAGE = "docs/moving-from-seaweedfs.md";
    private static final String PAGE_MASTERS = "m1:9333,m2:9333,m3:9333";
    private static final String HOST = "127.0.0.1";
    private static final String ONE_BYTE = "12,076f5e8a85";

    private final HttpFiles http = new HttpFiles();
    private final List<PortPair> ports = new ArrayList<>();
    private final List<ManagedProcess> servers = new ArrayList<>();
    private TestDirectory directory;

    @BeforeEach
    void setUp(TestDirectory testDirectory) {
        directory = testDirectory;
    }

    @AfterEach
    void tearDown() {
        servers.forEach(ManagedProcess::close);
        ports.forEach(PortPair::close);
        http.close();
    }

    /** Covers steps 1 and 2. */
    @Test
    void scrubsCopyAndBacksUpVolume() throws Exception {
        try (WeedServer server = new WeedServer(directory, http)) {
            new SeaweedFsData(server.data()).addVolume("plain/plain_12");
            server.start();
            shell("echo \"lock; volume.scrub", server.master());
            assertThat(http.get(server.volume() + "/" + ONE_BYTE).body())
                    .as("one-byte file")
                    .hasSize(1);

            Path backup = Files.createDirectory(directory.resolve("backup"));
            run(arguments("backup", PAGE_MASTERS, server.master(), "/backup", backup.toString(), "=3", "=12"));
            assertThat(VolumeFileRecords.live(backup, "plain_12"))
                    .isEqualTo(VolumeFileRecords.live(server.data(), "plain_12"));
        }
    }

    /** Covers steps 3 to 5 and the rollback. */
    @Test
    void replacesAllServersAndAllowsRollback() throws Exception {
        Path data = directory.resolve("data");
        SeaweedFsData old = new SeaweedFsData(data);
        for (String volume : List.of("plain/plain_12", "ttl/ttl_18", "vacuumed/vacuumed_23")) old.addVolume(volume);
        old.addFilerMetadata();
        List<String> masters = Stream.generate(this::address).limit(3).toList();
        for (PortPair port : ports) old.addMaster(port.http());
        String all = String.join(",", masters);

        String volume = address();
        start("volume", volume, arguments("volume", PAGE_MASTERS, all, "/data", data.toString()), "-preStopSeconds=0");
        assertThat(http.get(volume + "/" + ONE_BYTE).body())
                .as("read without a master")
                .hasSize(1);
        assertThat(http.postForm(volume + "/" + ONE_BYTE, "known", "text/plain", new byte[2])
                        .status())
                .as("write to a known id without a master")
                .isEqualTo(201);

        for (String master : masters) {
            launch(
                    "master",
                    master,
                    arguments("master", "-ip=m1", "-ip=" + HOST, "/data", data.toString(), PAGE_MASTERS, all));
        }
        for (int i = 0; i < masters.size(); i++) awaitHealth(servers.get(1 + i), masters.get(i) + "/cluster/healthz");
        ToolResult.awaitSuccess("cluster.check", () -> tryShell("echo cluster.check", all));
        assertThat(http.get(masters.getFirst() + "/dir/status").text()).contains(SeaweedFsData.CLUSTER);
        assertThat(http.get(masters.getFirst() + "/cluster/status")
                        .json()
                        .path("MaxVolumeId")
                        .asInt())
                .isGreaterThanOrEqualTo(SeaweedFsData.HIGHEST_VOLUME);

        run(arguments("filer.import", "/data/filerldb2", data + "/filerldb2", "Dir=/data", "Dir=" + data));
        String filer = address();
        String gateway = address();
        start(
                "filer",
                filer,
                arguments("filer -", PAGE_MASTERS, all, "/data", data.toString()),
                "-s3",
                "-s3.port=" + ports.getLast().http());
        byte[] large = http.get(filer + "/pictures/two.bin").body();
        assertThat(large)
                .hasSize(65_535 + 4_096)
                .startsWith(http.get(volume + "/12,b597dd4083").body());
        requireUser(gateway);
        assertThat(http.send(http.request(filer + "/pictures/new.txt?collection=plain")
                                .PUT(BodyPublishers.ofString("new")))
                        .status())
                .isEqualTo(201);

        shell("echo \"fs.meta.save", all, "localhost:8888", filer);
        try (GZIPInputStream saved = new GZIPInputStream(Files.newInputStream(directory.resolve("names.meta.gz")))) {
            assertThat(new String(saved.readAllBytes(), StandardCharsets.ISO_8859_1))
                    .contains("one.bin", "two.bin", "new.txt", "dot.png", "kim.json");
        }
        for (ManagedProcess server : servers.reversed())
            assertThat(server.stop(WeedServer.STOP_TIMEOUT)).isZero();
        old.assertOriginalsIntact();
        assertThat(recordsOf("plain", data)).as("the new file, in any volume").contains("6e6577");
    }

    private static String recordsOf(String collection, Path data) throws IOException {
        StringBuilder records = new StringBuilder();
        try (DirectoryStream<Path> volumes = Files.newDirectoryStream(data, collection + "_*.dat")) {
            for (Path volume : volumes) {
                String name = volume.getFileName().toString().replace(".dat", "");
                records.append(VolumeFileRecords.live(data, name));
            }
        }
        return records.toString();
    }

    /** Checks that a user of the SeaweedFS gateway keeps exactly the same permissions. */
    private static void requireUser(String gateway) {
        AwsBasicCredentials key = AwsBasicCredentials.create("AKIAMOVINGKIM0000000", "0123456789".repeat(4));
        try (S3Client client = S3Client.builder()
                .endpointOverride(URI.create("http://" + gateway))
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(key))
                .httpClient(UrlConnectionHttpClient.create())
                .build()) {
            assertThat(client.getObjectAsBytes(
                                    request -> request.bucket("photos").key("dot.png"))
                            .asByteArray())
                    .hasSize(73);
            assertThatThrownBy(() -> client.putObject(
                            request -> request.bucket("photos").key("dot.png"), RequestBody.fromString("x")))
                    .hasMessageContaining("403");
        }
    }

    /** Reserves a free local address. */
    private String address() {
        ports.add(PortPair.reserve());
        return HOST + ":" + ports.getLast().http();
    }

    private void start(String name, String address, List<String> arguments, String... more)
            throws InterruptedException {
        awaitHealth(launch(name, address, arguments, more), address + "/healthz");
    }

    private ManagedProcess launch(String name, String address, List<String> arguments, String... more) {
        List<String> command = new ArrayList<>(arguments);
        if (!command.contains("-ip=" + HOST)) command.add("-ip=" + HOST);
        command.add("-port=" + address.substring(HOST.length() + 1));
        command.addAll(List.of(more));
        ManagedProcess started =
                ManagedProcess.start(WeedLauncher.plan(name + servers.size(), directory.path(), command));
        servers.add(started);
        return started;
    }

    private void awaitHealth(ManagedProcess server, String url) throws InterruptedException {
        server.awaitUntil(
                url + " is healthy",
                WeedServer.START_TIMEOUT,
                () -> http.get(url).status() == 200);
    }

    /** Returns the arguments of a {@code ./weed …} command from the page. */
    private static List<String> arguments(String start, String... replacements) throws IOException {
        return List.of(GuideExamples.line(PAGE, "./weed " + start, replacements)
                .substring("./weed ".length())
                .split(" "));
    }

    private void run(List<String> arguments) throws Exception {
        requireSuccess(ToolResult.run(directory, "", arguments.toArray(String[]::new)));
    }

    private void shell(String start, String masters, String... replacements) throws Exception {
        requireSuccess(tryShell(start, masters, replacements));
    }

    /** Runs an {@code echo … | ./weed shell …} line from the page. */
    private ToolResult tryShell(String start, String masters, String... replacements)
            throws IOException, InterruptedException {
        String[] line = GuideExamples.line(PAGE, start, replacements).split(" \\| ./weed ");
        String[] arguments =
                line[1].replaceFirst("-master=\\S+", "-master=" + masters).split(" ");
        return ToolResult.run(directory, line[0].substring("echo ".length()).replace("\"", ""), arguments);
    }

    private static void requireSuccess(ToolResult result) {
        assertThat(result.code()).as(result.toString()).isZero();
    }
}
