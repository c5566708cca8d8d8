package dev.kelpfs.console;

import static dev.kelpfs.filer.cluster.ClusterBuilder.HOST;
import static dev.kelpfs.filer.cluster.ClusterBuilder.LOOPBACK;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.function.UnaryOperator.identity;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.health.HealthMetrics;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filer.cluster.Cluster;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.ClusterRuntime;
import dev.kelpfs.filesystem.local.LocalFileTree;
import dev.kelpfs.filesystem.local.LocalFiles;
import dev.kelpfs.identity.AccessKey;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.action.Call;
import dev.kelpfs.identity.action.IamApi;
import dev.kelpfs.identity.protocol.CallParameters;
import dev.kelpfs.identity.protocol.Service;
import dev.kelpfs.identity.provider.ProviderTokens;
import dev.kelpfs.identity.provider.WebDocuments;
import dev.kelpfs.identity.stored.StoredIdentities;
import dev.kelpfs.rpc.ProcessFlags;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.s3.S3Config;
import dev.kelpfs.s3.S3Server;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.shell.Shell;
import dev.kelpfs.shell.ShellContext;
import dev.kelpfs.shell.command.ProgressScreen;
import dev.kelpfs.testkit.net.PortPair;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/** Runs a full cluster and a console in this process, on free ports. */
final class ConsoleCluster implements AutoCloseable {
    private final ClusterRuntime runtime = new ClusterRuntime(RealDisk.create());
    private final InstantSource clock = InstantSource.system();
    private final SecureRandom random = runtime.random();
    private final Cluster cluster;
    /** Reserved in advance, because the master derives its identity from its ports before binding them. */
    private final PortPair ports = PortPair.reserve();
    /** Metrics registries of all servers. */
    final List<PrometheusRegistry> metrics = new CopyOnWriteArrayList<>();

    /** The health metrics, which {@code weed} adds to those of a master. */
    final PrometheusRegistry health = new PrometheusRegistry();

    private final RpcChannels channels;
    private final Path directory;
    final Server master;
    final Server filer;
    final LocalFiles files;
    final S3Server gateway;
    final ConsoleServer console;
    /** Access key of the administrator created on first start. */
    final AccessKey firstKey;

    ConsoleCluster(Path directory) throws IOException {
        this.directory = directory;
        cluster = new ClusterBuilder(this::environment)
                .add(ClusterBuilder.master(
                        directory.resolve("master"),
                        config -> config.withListeners(
                                new Listeners(HOST, ports.http(), ports.grpc(), HOST, OptionalInt.empty()))))
                .add(ClusterBuilder.volumeServer(Files.createDirectory(directory.resolve("data")), identity()))
                .add(ClusterBuilder.filer(directory.resolve("filer"), identity()))
                .start();
        master = cluster.master().server();
        channels = new RpcChannels(runtime.rpc());
        health.register(new HealthMetrics(
                new MasterRpc(List.of(master.address()), channels, Ticker.system(), Duration.ZERO), Ticker.system()));
        metrics.add(health);
        filer = cluster.filer().server();
        files = cluster.files();
        gateway = S3Server.start(
                new S3Config(LOOPBACK, Identities.NONE)
                        .with(S3Config.CATALOG_PORT, Optional.of(new S3Config.CatalogPort(0, true))),
                files,
                environment());
        cluster.add(_ -> gateway.server(), runtime::environment);
        firstKey = gateway.firstKey().orElseThrow();
        console = startConsole(UnaryOperator.identity());
    }

    Server startVolumeServer(Path data) throws IOException {
        return cluster.add(ClusterBuilder.volumeServer(data, identity()), this::environment)
                .server();
    }

    ConsoleServer startConsole(UnaryOperator<ConsoleConfig> options) throws IOException {
        ConsoleServer started = ConsoleServer.start(
                options.apply(new ConsoleConfig(LOOPBACK, Identities.NONE, List.of(master.address()))
                        .with(
                                ConsoleConfig.GATEWAY,
                                () -> Optional.of(URI.create(
                                        "http://" + gateway.server().address().http())))
                        .with(ConsoleConfig.DIRECTORY, Optional.of(directory.resolve("admin")))),
                files,
                environment());
        cluster.add(_ -> started.server(), runtime::environment);
        return started;
    }

    /** Creates a role with read-only S3 access for one user of an identity provider. */
    void trust(String issuer, String client, String role, String subject) throws IOException {
        LocalFileTree tree = new LocalFileTree(files);
        IamApi iam = new IamApi(
                tree,
                StoredIdentities.open(tree, Identities.NONE, clock, random),
                clock,
                random,
                false,
                action -> Optional.empty(),
                new ProviderTokens(WebDocuments.online(), clock));
        String name = issuer.replaceFirst("https?://", "");
        callIam(iam, "CreateOpenIDConnectProvider", Map.of("Url", issuer, "ClientIDList.member.1", client));
        callIam(iam, "CreateRole", Map.of("RoleName", role, "AssumeRolePolicyDocument", """
                {"Statement": [{"Effect": "Allow", "Principal": {"Federated": "arn:aws:iam::000000000000:oidc-provider/%1$s"},
                 "Action": "sts:AssumeRoleWithWebIdentity", "Condition": {"StringEquals": {"%1$s:sub": "%2$s"}}}]}""".formatted(name, subject)));
        callIam(
                iam,
                "AttachRolePolicy",
                Map.of("RoleName", role, "PolicyArn", "arn:aws:iam::aws:policy/AmazonS3ReadOnlyAccess"));
    }

    private static void callIam(IamApi iam, String action, Map<String, String> parameters) throws IOException {
        iam.respond(
                new Call(
                        Service.IAM,
                        action,
                        new CallParameters(parameters),
                        new Call.Signer(Identity.administrator("test"), "", "", false),
                        key -> List.of()),
                "test");
    }

    /** Runs a shell command line as a user on another host. */
    boolean shell(String user, String line) throws IOException, InterruptedException {
        PrintStream out = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
        ShellContext context = new ShellContext(
                new ByteArrayInputStream(line.getBytes(UTF_8)),
                out,
                out,
                false,
                directory,
                "10.0.0.9",
                Ticker.system(),
                new ProgressScreen(out, () -> false, Ticker.system()),
                random,
                clock);
        Admin.Options options = new Admin.Options(
                List.of(master.address()), Optional.empty(), "", Duration.ofMinutes(1), ClientTls.NONE);
        try (RpcChannels channels = new RpcChannels(runtime.rpc())) {
            return new Shell(options, context, channels, user, () -> Configuration.of(Map.of())).run();
        }
    }

    private ServerEnvironment environment() {
        ServerEnvironment environment = runtime.environment();
        metrics.add(environment.metrics());
        return environment.withFlags(new ProcessFlags(
                "1",
                "30GB 4.44 kelp-9",
                "server",
                List.of(
                        new ProcessFlags.Value("dir", "/da ta", ".", "environment"),
                        new ProcessFlags.Value("ip", "", "", "default"))));
    }

    @Override
    public void close() throws IOException {
        channels.close();
        cluster.close();
        runtime.close();
        ports.close();
    }
}
