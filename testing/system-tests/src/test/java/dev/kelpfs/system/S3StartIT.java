package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.QueueConfiguration;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Checks that the commands that start S3 gateways print working client settings, including after a crash. */
@ExtendWith(TestDirectories.class)
class S3StartIT {
    private static final String KEY_ID = "AWS_ACCESS_KEY_ID";
    private static final String SECRET = "AWS_SECRET_ACCESS_KEY";
    private static final String ENDPOINT = "AWS_ENDPOINT_URL";
    private static final int SERVERS = 3;
    /** Port flags for one server; the first is the master's. */
    private static final List<String> PORTS = List.of("-master.port=", "-volume.port=", "-filer.port=", "-s3.port=");

    /** Also checks that events are retained until the receiver accepts them, even if the server is killed. */
    @Test
    void printedKeyWorks(TestDirectory directory) throws Exception {
        try (HttpFiles http = new HttpFiles();
                PortPair filer = PortPair.reserve();
                PortPair s3 = PortPair.reserve();
                EventReceiver receiver = new EventReceiver();
                WeedServer server = new WeedServer(
                        directory, http, "-s3", "-filer.port=" + filer.http(), "-s3.port=" + s3.http())) {
            server.start();
            String id = printed(server.process(), KEY_ID);
            try (S3Client client = client(server.process(), printed(server.process(), ENDPOINT))) {
                client.createBucket(request -> request.bucket("first-bucket"));
                client.putObject(
                        request -> request.bucket("first-bucket").key("notes/monday.txt"),
                        RequestBody.fromString("rain at noon"));
                String target = receiver.define("127.0.0.1:" + filer.http());
                client.putBucketNotificationConfiguration(request -> request.bucket("first-bucket")
                        .notificationConfiguration(rules -> rules.queueConfigurations(QueueConfiguration.builder()
                                .queueArn(target)
                                .eventsWithStrings("s3:ObjectCreated:*", "s3:ObjectRemoved:*")
                                .build())));
                receiver.awaitRejection();
                for (int bytes = 1; bytes <= 20; bytes++) {
                    String content = "x".repeat(bytes);
                    client.putObject(
                            request -> request.bucket("first-bucket").key("again"), RequestBody.fromString(content));
                }
            }
            server.process().kill();
            receiver.startAccepting();
            server.start();

            assertThat(printed(server.process(), KEY_ID))
                    .as("the key is unchanged")
                    .isEqualTo(id);
            try (S3Client client = client(server.process(), printed(server.process(), ENDPOINT))) {
                assertThat(client.getObjectAsBytes(request ->
                                        request.bucket("first-bucket").key("notes/monday.txt"))
                                .asUtf8String())
                        .isEqualTo("rain at noon");
                client.deleteObject(request -> request.bucket("first-bucket").key("again"));
            }
            receiver.requireAllInOrder(20);
        }
    }

    /** Runs the first command from {@code docs/failover.md}, with all three servers on this machine. */
    @Test
    void threeServersShareBucketsAndSurviveOneFailure(TestDirectory directory) throws Exception {
        List<PortPair> ports = new ArrayList<>();
        for (int i = 0; i < SERVERS * PORTS.size(); i++) ports.add(PortPair.reserve());
        List<ManagedProcess> servers = new ArrayList<>();
        try {
            for (int i = 0; i < SERVERS; i++) servers.add(startOneOfThree(directory, ports, i));
            for (ManagedProcess server : servers) printed(server, ENDPOINT);
            Await.until(
                    "all servers agree on one key",
                    Await.MAX_TIMEOUT,
                    () -> servers.stream().map(S3StartIT::lastKey).distinct().count() == 1);
            String id = lastKey(servers.getFirst());
            try (S3Client client = client(servers.getFirst(), printed(servers.getFirst(), ENDPOINT))) {
                client.createBucket(request -> request.bucket("first-bucket"));
                client.putObject(
                        request -> request.bucket("first-bucket").key("notes/monday.txt"),
                        RequestBody.fromString("rain at noon"));
            }
            try (S3Client client = client(servers.getLast(), printed(servers.getLast(), ENDPOINT))) {
                assertThat(keys(client)).containsExactly("notes/monday.txt");
                // A gateway can start while its filer is still a learner.
                Await.until(
                        "all three filers vote",
                        Await.MAX_TIMEOUT,
                        () -> servers.stream().anyMatch(S3StartIT::hasReplicated));
                servers.getFirst().kill();
                assertThat(text(client, "notes/monday.txt")).isEqualTo("rain at noon");
                client.putObject(
                        request -> request.bucket("first-bucket").key("notes/tuesday.txt"),
                        RequestBody.fromString("sun"));
            }
            servers.set(0, startOneOfThree(directory, ports, 0));
            assertThat(printed(servers.getFirst(), KEY_ID))
                    .as("the key is unchanged")
                    .isEqualTo(id);
            try (S3Client client = client(servers.getFirst(), printed(servers.getFirst(), ENDPOINT))) {
                assertThat(text(client, "notes/tuesday.txt"))
                        .as("object written during the outage")
                        .isEqualTo("sun");
            }
        } finally {
            servers.forEach(ManagedProcess::close);
            ports.forEach(PortPair::close);
        }
    }

    private static ManagedProcess startOneOfThree(TestDirectory directory, List<PortPair> ports, int number)
            throws Exception {
        String masters = IntStream.range(0, SERVERS)
                .mapToObj(i -> "127.0.0.1:" + ports.get(i * PORTS.size()).http())
                .collect(Collectors.joining(","));
        // Given a host name, the SDK connects to first-bucket.localhost, which not every machine resolves.
        String line = GuideExamples.line(
                "docs/failover.md",
                "./weed server -s3",
                "-ip=m1",
                "-ip=127.0.0.1",
                "/data",
                directory.resolve("data" + number).toString(),
                "m1:9333,m2:9333,m3:9333",
                masters);
        List<String> arguments = new ArrayList<>(List.of(line.split(" ")).subList(1, line.split(" ").length));
        for (int i = 0; i < PORTS.size(); i++)
            arguments.add(PORTS.get(i) + ports.get(number * PORTS.size() + i).http());
        return ManagedProcess.start(WeedLauncher.plan("server" + number, directory.path(), arguments));
    }

    private static boolean hasReplicated(ManagedProcess server) {
        return read(server).contains("metadata is replicated on");
    }

    private static String read(ManagedProcess server) {
        try {
            return Files.readString(server.plan().log());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> keys(S3Client client) {
        return client.listObjectsV2(request -> request.bucket("first-bucket")).contents().stream()
                .map(S3Object::key)
                .toList();
    }

    private static String text(S3Client client, String key) {
        return client.getObjectAsBytes(request -> request.bucket("first-bucket").key(key))
                .asUtf8String();
    }

    /**
     * Runs the first command from the README on an installation unpacked from an archive, which keeps its data separate
     * from the program files.
     */
    @Test
    void miniStartsEverythingAndSecondGatewayServesSameData(TestDirectory directory) throws Exception {
        try (PortPair master = PortPair.reserve();
                PortPair volume = PortPair.reserve();
                PortPair filer = PortPair.reserve();
                PortPair s3 = PortPair.reserve();
                PortPair second = PortPair.reserve();
                ManagedProcess mini = ManagedProcess.start(ProcessPlan.of(
                                "mini",
                                installed(directory),
                                List.of(
                                        "./weed",
                                        GuideExamples.line("README.md", "./weed ")
                                                .split(" ")[1],
                                        "-ip=127.0.0.1",
                                        "-bucket=photos",
                                        "-master.port=" + master.http(),
                                        "-volume.port=" + volume.http(),
                                        "-filer.port=" + filer.http(),
                                        "-s3.port=" + s3.http()))
                        .withEnvironment("KELP_AOT", "off"))) {
            String id = printed(mini, KEY_ID);
            try (S3Client client = client(mini, printed(mini, ENDPOINT))) {
                client.putObject(request -> request.bucket("photos").key("k"), RequestBody.fromString("content"));
            }
            assertThat(directory.resolve("kelp/data/m" + master.http())).isDirectory();
            assertThat(directory.resolve("kelp/data/logs/weed.INFO")).isNotEmptyFile();
            assertThat(Files.readAllLines(mini.plan().log())).noneMatch(line -> line.matches("I\\d{4} .*"));
            mini.awaitLine(Pattern.compile("data +" + directory.resolve("kelp/data")), WeedServer.START_TIMEOUT);
            try (ManagedProcess gateway = ManagedProcess.start(WeedLauncher.plan(
                    "s3",
                    directory.path(),
                    List.of("s3", "-ip=127.0.0.1", "-port=" + second.http(), "-filer=127.0.0.1:" + filer.http())))) {
                assertThat(printed(gateway, KEY_ID)).isEqualTo(id);
                try (S3Client client = client(mini, printed(gateway, ENDPOINT))) {
                    assertThat(client.getObjectAsBytes(
                                            request -> request.bucket("photos").key("k"))
                                    .asUtf8String())
                            .isEqualTo("content");
                }
            }
        }
    }

    /** Builds and unpacks a release archive, and returns its directory. */
    private static Path installed(TestDirectory directory) throws InterruptedException {
        run(WeedLauncher.plan("package", directory.path(), List.of("package", "-dir=" + directory.path())));
        run(ProcessPlan.of(
                "tar",
                directory.path(),
                List.of("sh", "-c", "rm kelp-*-drivers.tar.gz && tar xf kelp-*.tar.gz && mv kelp-*/ kelp")));
        return directory.resolve("kelp");
    }

    private static void run(ProcessPlan plan) throws InterruptedException {
        try (ManagedProcess process = ManagedProcess.start(plan)) {
            assertThat(process.awaitExit(WeedServer.START_TIMEOUT))
                    .as(process.log().tail())
                    .isZero();
        }
    }

    /**
     * Creates a client.
     *
     * @param server the server that printed the access key
     */
    private static S3Client client(ManagedProcess server, String url) throws InterruptedException {
        printed(server, SECRET);
        AwsBasicCredentials key = AwsBasicCredentials.create(lastKey(server), last(server, SECRET));
        return S3Client.builder()
                .endpointOverride(URI.create(url))
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(key))
                .httpClient(UrlConnectionHttpClient.create())
                .build();
    }

    private static String lastKey(ManagedProcess server) {
        return last(server, KEY_ID);
    }

    /**
     * Returns the last printed value, because gateways that start together may each generate a key before they agree on
     * one.
     */
    private static String last(ManagedProcess server, String variable) {
        return Pattern.compile(variable + "=(\\S+)")
                .matcher(read(server))
                .results()
                .reduce((_, later) -> later)
                .orElseThrow()
                .group(1);
    }

    /** Returns the value that the server's output assigns to a variable. */
    private static String printed(ManagedProcess server, String variable) throws InterruptedException {
        Pattern assignment = Pattern.compile(variable + "=(\\S+)");
        Matcher found = assignment.matcher(server.awaitLine(assignment, WeedServer.START_TIMEOUT));
        assertThat(found.find()).isTrue();
        return found.group(1);
    }
}
