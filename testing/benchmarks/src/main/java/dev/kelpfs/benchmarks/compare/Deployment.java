package dev.kelpfs.benchmarks.compare;

import dev.kelpfs.benchmarks.compare.Row.Setup;
import dev.kelpfs.benchmarks.compare.S3Connection.Body;
import dev.kelpfs.benchmarks.runner.HttpFiles;
import dev.kelpfs.benchmarks.runner.Workspace;
import dev.kelpfs.core.Polling;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.token.S3Signer;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import dev.kelpfs.testkit.tls.TestAuthority;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The running servers of one store, with an empty bucket. They end with their workspace. */
final class Deployment {
    static final String BUCKET = "/bench";

    private static final String ACCESS_KEY = "benchmark";

    /** Random, because a MinIO cluster is reachable from the network. */
    private static final String SECRET_KEY = new BigInteger(128, new SecureRandom()).toString(16);

    private final Workspace workspace;
    private final Setup setup;
    private final List<InetSocketAddress> gateways;
    private final List<ManagedProcess> processes = new ArrayList<>();
    private final SocketFactory sockets;

    /**
     * Starts the servers and waits until each has stored an object.
     *
     * @param peers the directory with the programs {@code minio} and {@code weed}
     */
    Deployment(Workspace workspace, Store store, Setup setup, Path peers) throws Exception {
        this.workspace = workspace;
        this.setup = setup;
        List<InetSocketAddress> ports = reserve(setup == Setup.THREE_NODES ? 3 : 1);
        this.gateways = store == Store.MINIO && ports.size() > 1 ? offLoopback(ports) : ports;
        this.sockets = setup == Setup.TLS ? createCertificate() : SocketFactory.getDefault();
        List<InetSocketAddress> masters = reserve(gateways.size());
        for (int node = 0; node < gateways.size(); node++) {
            String name = "node" + node;
            Files.createDirectory(workspace.resolve(name));
            ProcessPlan plan = switch (store) {
                case KELP ->
                    server(workspace.weed(name), node, masters)
                            .withArguments(
                                    setup == Setup.RELAXED ? new String[] {"-durability=relaxed"} : new String[0]);
                case SEAWEEDFS -> server(plan(name, peers.resolve("weed")), node, masters);
                case MINIO -> minio(plan(name, peers.resolve("minio")), node);
            };
            processes.add(workspace.start(plan));
        }
        for (int node = 0; node < gateways.size(); node++) awaitWritable(node);
    }

    /** Connects to a node. Clients with consecutive numbers use different nodes. */
    S3Connection connect(int client) throws IOException {
        S3Signer signer =
                new S3Signer(ACCESS_KEY, SECRET_KEY, InstantSource.system().instant());
        return new S3Connection(sockets, gateways.get(client % gateways.size()), signer);
    }

    double cpuSeconds() throws IOException {
        long nanos = 0;
        for (ManagedProcess process : processes)
            nanos += process.status().cpuTime().toNanos();
        return nanos / 1e9;
    }

    long peakResidentBytes() throws IOException {
        long bytes = 0;
        for (ManagedProcess process : processes) bytes += process.status().peakResidentBytes();
        return bytes;
    }

    private List<InetSocketAddress> reserve(int count) {
        return Stream.generate(workspace::reserve).limit(count).toList();
    }

    /** In a container, a MinIO cluster does not start on a loopback address. The traffic stays local either way. */
    private static List<InetSocketAddress> offLoopback(List<InetSocketAddress> ports) throws SocketException {
        InetAddress host = NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
                .findFirst()
                .orElse(ports.getFirst().getAddress());
        return ports.stream()
                .map(port -> new InetSocketAddress(host.getHostAddress(), port.getPort()))
                .toList();
    }

    private ProcessPlan plan(String name, Path program) {
        return ProcessPlan.of(name, workspace.directory(), List.of(program.toString()));
    }

    /** Kelp and SeaweedFS take the same flags. */
    private ProcessPlan server(ProcessPlan weed, int node, List<InetSocketAddress> masters) {
        ProcessPlan plan = weed.withEnvironment("AWS_ACCESS_KEY_ID", ACCESS_KEY)
                .withEnvironment("AWS_SECRET_ACCESS_KEY", SECRET_KEY)
                .withArguments(
                        "server",
                        "-ip=" + Workspace.HOST,
                        "-ip.bind=" + Workspace.HOST,
                        "-dir=" + workspace.resolve("node" + node),
                        "-master.telemetry=false",
                        "-master.volumeSizeLimitMB=2000",
                        "-master.port=" + masters.get(node).getPort(),
                        "-volume.max=100",
                        "-volume.port=" + workspace.reserve().getPort(),
                        "-filer",
                        "-filer.port=" + workspace.reserve().getPort(),
                        "-s3",
                        "-s3.port=" + gateways.get(node).getPort(),
                        "-s3.port.iceberg=0");
        return switch (setup) {
            case TLS -> plan.withArguments("-s3.cert.file=certs/public.crt", "-s3.key.file=certs/private.key");
            case THREE_NODES ->
                plan.withArguments(
                        "-master.peers="
                                + masters.stream().map(HttpFiles::hostPort).collect(Collectors.joining(",")),
                        "-master.defaultReplication=001",
                        "-filer.filerGroup=main");
            case ONE_NODE, RELAXED -> plan;
        };
    }

    private ProcessPlan minio(ProcessPlan minio, int node) {
        ProcessPlan plan = minio.withEnvironment("MINIO_ROOT_USER", ACCESS_KEY)
                .withEnvironment("MINIO_ROOT_PASSWORD", SECRET_KEY)
                .withEnvironment("MINIO_BROWSER", "off")
                .withEnvironment("MINIO_UPDATE", "off")
                // Allows several nodes to share the system's disk.
                .withEnvironment("MINIO_CI_CD", "1")
                .withArguments("server", "--certs-dir=certs", "--address=" + HttpFiles.hostPort(gateways.get(node)));
        for (int each = 0; each < gateways.size(); each++) {
            String server = gateways.size() > 1 ? "http://" + HttpFiles.hostPort(gateways.get(each)) : "";
            plan = plan.withArguments(server + workspace.resolve("node" + each));
        }
        return plan;
    }

    private SocketFactory createCertificate() throws IOException, GeneralSecurityException {
        TestAuthority authority = TestAuthority.named("bench");
        TestAuthority.Issued issued = authority.issue("localhost");
        Path directory = Files.createDirectory(workspace.resolve("certs"));
        Files.writeString(directory.resolve("public.crt"), issued.certificate());
        Files.writeString(directory.resolve("private.key"), issued.key());
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        byte[] pem = authority.certificate().getBytes(StandardCharsets.US_ASCII);
        trusted.setCertificateEntry(
                "ca", CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem)));
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context.getSocketFactory();
    }

    private void awaitWritable(int node) throws Exception {
        try {
            new Polling(Ticker.system(), Workspace.STARTUP_TIMEOUT, Duration.ofMillis(250))
                    .retry(IOException.class::isInstance, () -> write(node));
        } catch (IOException e) {
            throw new IOException(
                    "the server did not start:\n" + processes.get(node).log().tail(), e);
        }
    }

    private S3Connection.Response write(int node) throws IOException {
        // SeaweedFS filers sometimes exit when they start at the same time.
        processes.replaceAll(process -> process.isAlive() ? process : workspace.start(process.plan()));
        try (S3Connection connection = connect(node)) {
            if (node == 0 && !connection.send("GET", "/", Body.EMPTY).text().contains("<Name>bench<"))
                connection.send("PUT", BUCKET, Body.EMPTY);
            return connection.send("PUT", BUCKET + "/ready", Body.of(new byte[4000]));
        }
    }
}
