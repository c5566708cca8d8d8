package dev.kelpfs.benchmarks.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.benchmarks.runner.Endpoint;
import dev.kelpfs.benchmarks.runner.HttpFiles;
import dev.kelpfs.benchmarks.runner.Options;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Scenario;
import dev.kelpfs.benchmarks.runner.Workspace;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Presigned S3 requests to {@code weed server -s3}, against files by id and, if it is installed, against MinIO. */
final class S3Objects implements Scenario {
    private static final int BY_ID_MIB = 64;
    private static final Duration SETTLE_TIME = Duration.ofSeconds(3);
    private static final Pattern NEXT_TOKEN = Pattern.compile("<NextContinuationToken>([^<]*)");
    private static final Pattern KEY = Pattern.compile("<Key>");

    private final FilerPaths smallFiles;
    private final List<String> parts;
    private final int mebibytes;
    private final int listed;
    private final int idleClients;
    private final Optional<Path> minio;

    S3Objects(Options options) {
        parts = options.only("small", "large", "list", "idle");
        smallFiles = new FilerPaths(options);
        mebibytes = options.number("mib", 1024, 1, 5 << 10);
        listed = options.number("listed", 100_000, 1, 10_000_000);
        idleClients = options.number("clients", 1_000, 1, 50_000);
        String go = System.getenv().getOrDefault("GOPATH", System.getProperty("user.home") + "/go");
        minio = options.path("minio").or(() -> Servers.find("minio", go + "/bin"));
    }

    @Override
    public void prepare(Run run) throws Exception {
        Workspace workspace = run.workspace();
        InetSocketAddress address = workspace.reserve();
        Servers.BlobStore store = Servers.combined(
                workspace,
                "-s3",
                "-s3.port=" + address.getPort(),
                "-filer.port=" + workspace.reserve().getPort());
        Endpoint gateway = store.awaitOpen(address);
        PresignedUrls urls = createBucket(workspace, gateway, "/objects");
        if (parts.contains("small")) addSmallObjects(run, store, gateway, urls);
        if (parts.contains("large")) {
            run.eachRound(() -> {
                String id = workspace.http().assign(store.master().address());
                LargeTransfer.put(run, "large PUT by id", store.volume(), id, BY_ID_MIB);
                LargeTransfer.get(run, "large GET by id", store.volume(), id, BY_ID_MIB);
                LargeTransfer.put(run, "large PUT", gateway, urls.target("PUT", "/objects/large"), mebibytes)
                        .relativeTo("large PUT by id")
                        .atLeast(0.6);
                LargeTransfer.get(run, "large GET", gateway, urls.target("GET", "/objects/large"), mebibytes)
                        .relativeTo("large GET by id")
                        .atLeast(0.6);
            });
        }
        if (parts.contains("list")) addListing(run, gateway);
        if (parts.contains("idle")) run.afterRounds(() -> idle(run, gateway, urls));
        run.afterRounds(
                () -> run.megabytes("peak memory", gateway.process().status().peakResidentBytes())
                        .atMost(450));
    }

    private void addSmallObjects(Run run, Servers.BlobStore store, Endpoint gateway, PresignedUrls urls)
            throws Exception {
        Workspace workspace = run.workspace();
        TargetFiles targets = new TargetFiles(workspace);
        smallFiles.addByIdSteps(run, store, targets);
        smallFiles.addByPathSteps(run, "by S3", gateway, targets, urls::target, 0.5, 0.4);
        if (minio.isEmpty()) {
            System.out.println("skipping MinIO, which was not found; specify it with -minio=<path>");
            return;
        }
        InetSocketAddress address = workspace.reserve();
        Endpoint peer = workspace.listen(
                ProcessPlan.of(
                                "minio",
                                workspace.directory(),
                                List.of(
                                        minio.get().toString(),
                                        "server",
                                        "minio-data",
                                        "--address",
                                        HttpFiles.hostPort(address)))
                        .withEnvironment("MINIO_ROOT_USER", Servers.ACCESS_KEY)
                        .withEnvironment("MINIO_ROOT_PASSWORD", Servers.SECRET_KEY)
                        .withEnvironment("MINIO_UPDATE", "off")
                        .withEnvironment("MINIO_BROWSER", "off"),
                address);
        smallFiles.addByPathSteps(
                run, "by MinIO", peer, targets, createBucket(workspace, peer, "/objects")::target, 0, 0);
        run.eachRound(() -> {
            for (String method : List.of("GET", "PUT"))
                run.figure(method + " by S3").relativeTo(method + " by MinIO").atLeast(6);
        });
    }

    static PresignedUrls createBucket(Workspace workspace, Endpoint server, String bucket) throws Exception {
        PresignedUrls urls = new PresignedUrls(
                server.address(),
                Servers.ACCESS_KEY,
                Servers.SECRET_KEY,
                InstantSource.system().instant());
        server.poll(
                Workspace.STARTUP_TIMEOUT,
                () -> workspace.http().put(server.address(), urls.target("PUT", bucket), new byte[0]));
        return urls;
    }

    /** Sends the requests of {@code aws s3 ls --recursive}. */
    private void addListing(Run run, Endpoint gateway) throws Exception {
        HttpFiles http = run.workspace().http();
        PresignedUrls urls = createBucket(run.workspace(), gateway, "/listed");
        List<String> uploads = new TargetFiles(run.workspace())
                .freshPaths("/listed", listed).stream()
                        .map(path -> urls.target("PUT", path))
                        .toList();
        Run.inParallel(listed, i -> http.put(gateway.address(), uploads.get(i), new byte[1]));
        run.eachRound(() -> run.time(listed + " objects listed", () -> {
                    Map<String, String> query =
                            new HashMap<>(Map.of("list-type", "2", "prefix", "", "encoding-type", "url"));
                    long keys = 0;
                    while (true) {
                        String page =
                                new String(http.get(gateway.address(), urls.target("GET", "/listed", query)), UTF_8);
                        keys += KEY.matcher(page).results().count();
                        Matcher token = NEXT_TOKEN.matcher(page);
                        if (!token.find()) break;
                        query.put("continuation-token", token.group(1));
                    }
                    if (keys != listed) throw new IOException("listed " + keys + " of " + listed + " keys");
                })
                .atMost(2));
    }

    /** Measures the memory that clients take which have read an object and stay connected. */
    private void idle(Run run, Endpoint gateway, PresignedUrls urls) throws Exception {
        try (Workspace clients = run.workspace().nested()) {
            clients.http().put(gateway.address(), urls.target("PUT", "/objects/small"), new byte[4096]);
            Thread.sleep(SETTLE_TIME);
            long before = gateway.residentBytes();
            for (int i = 0; i < idleClients; i++)
                clients.own(new LargeTransfer(gateway.address())).get(urls.target("GET", "/objects/small"));
            Thread.sleep(SETTLE_TIME);
            run.megabytes("memory for " + idleClients + " idle clients", gateway.residentBytes() - before)
                    .atMost(50);
        }
    }
}
