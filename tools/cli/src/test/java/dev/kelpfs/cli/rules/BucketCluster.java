package dev.kelpfs.cli.rules;

import static dev.kelpfs.filer.cluster.ClusterBuilder.LOOPBACK;

import dev.kelpfs.cli.client.InProcessCluster;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.filer.FilerConfig;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.Member;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.filesystem.encryption.KeySource;
import dev.kelpfs.filesystem.kms.KmsSettings;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.s3.S3Config;
import dev.kelpfs.s3.S3Server;
import dev.kelpfs.s3.notification.EventTarget;
import dev.kelpfs.sftp.SftpConfig;
import dev.kelpfs.sftp.SftpServer;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.kms.TransitServer;
import dev.kelpfs.webdav.WebDavConfig;
import dev.kelpfs.webdav.WebDavServer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A cluster with a KMS, an event target and a client for every protocol. With several filers, the protocols are spread
 * over them, and S3 and WebDAV also run as if in processes of their own.
 */
final class BucketCluster implements AutoCloseable {
    static final String KMS_KEY = "objects";

    /** A user who may only list and read below {@code tom/}. */
    static final String TOM = "tom";

    private static final String IDENTITIES = """
            {"identities": [
              {"name": "tester", "credentials": [{"accessKey": "tester", "secretKey": "rain-at-noon"}], "actions": ["Admin"]},
              {"name": "tom", "credentials": [{"accessKey": "tom", "secretKey": "rain-at-noon"}], "policyNames": ["home"]}],
             "policies": [{"name": "home", "content": "%s"}]}""";

    private static final String POLICY = """
            {"Statement": [
              {"Effect": "Allow", "Action": "s3:ListBucket", "Resource": "arn:aws:s3:::*",
               "Condition": {"StringLike": {"s3:prefix": "tom/*"}, "StringEquals": {"s3:delimiter": "/"}}},
              {"Effect": "Allow", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::*/tom/*"}]}""";

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final List<FileClient> clients = new ArrayList<>();
    private final Map<String, List<String>> events = new ConcurrentHashMap<>();
    private final FilerClient filer;
    private final S3Adapter s3;
    private final Member webDav;
    private final Member sftp;

    BucketCluster(TestDirectory directory, int filerCount) throws Exception {
        TransitServer kms = owned(new TransitServer(KMS_KEY));
        KeySource keys =
                KeySource.FILER.withService(KmsSettings.of(Configuration.of(kms.settings()), _ -> Optional.empty()));
        InProcessCluster cluster = owned(new InProcessCluster(directory));
        cluster.startServer("data", "r1");
        cluster.startStopped();
        List<ServerAddress> filers = new ArrayList<>();
        for (int i = 0; i < filerCount; i++)
            filers.add(cluster.add(ClusterBuilder.filer(
                            directory.resolve("filer" + i), config -> config.with(FilerConfig.ENCRYPTION, keys)))
                    .address());
        Await.until("the filers form a group", Await.MAX_TIMEOUT, () -> {
            InProcessCluster.ShellResult group = cluster.shell("cluster.filers");
            return group.succeeded()
                    && group.out()
                                    .lines()
                                    .filter(line -> line.startsWith("follower "))
                                    .count()
                            == filerCount - 1;
        });
        ServerAddress first = filers.getFirst();
        ServerAddress second = filers.get(1 % filerCount);
        ServerAddress last = filers.getLast();
        filer = owned(FilerClient.connect(FilerClientOptions.of(first)));

        Identities identities =
                Identities.parse(IDENTITIES.formatted(POLICY.replace("\n", " ").replace("\"", "\\\"")), _ -> "");
        S3Config s3Config = new S3Config(LOOPBACK, identities)
                .with(S3Config.ENCRYPTION, keys)
                .with(S3Config.EVENTS, _ -> new Recorder());
        WebDavConfig davConfig = new WebDavConfig(LOOPBACK, identities);
        Member gateway = cluster.add(context ->
                S3Server.start(s3Config, context.files(), context.environment()).server());
        webDav = cluster.add(context -> WebDavServer.of(davConfig).start(context.files(), context.environment()));
        sftp = cluster.add(context ->
                SftpServer.of(new SftpConfig(LOOPBACK, identities)).start(List.of(second), context.environment()));

        s3 = open(new S3Adapter("S3", gateway.address().httpPort()));
        clients.add(new TusClient(open(new HttpAdapter(second))));
        open(new WebDavAdapter(webDav.address().httpPort()));
        open(new SftpAdapter(sftp.address().httpPort()));
        open(new HadoopAdapter(first));
        open(new NioAdapter(last));
        // Without caching, so that the mount immediately sees what the other clients change.
        if (MountAdapter.isAvailable())
            open(new MountAdapter(filer, directory.resolve("mounted"), directory.resolve("spool"), Duration.ZERO));
        if (filerCount == 1) return;
        Member remoteS3 = cluster.add(context ->
                S3Server.start(s3Config, List.of(first), context.environment()).server());
        Member remoteDav =
                cluster.add(context -> WebDavServer.of(davConfig).start(List.of(second), context.environment()));
        open(new S3Adapter("S3 remote", remoteS3.address().httpPort()));
        open(new WebDavAdapter("WebDAV remote", remoteDav.address().httpPort(), AllProtocolsCluster.USER));
    }

    private final class Recorder implements EventTarget {
        @Override
        public void send(String key, String json) {
            events.computeIfAbsent(key, _ -> new CopyOnWriteArrayList<>()).add(json);
        }

        @Override
        public void close() {
            // Nothing to close.
        }
    }

    private <T extends AutoCloseable> T owned(T resource) {
        resources.push(resource);
        return resource;
    }

    private <T extends FileClient & ProtocolAdapter> T open(T client) {
        clients.add(client);
        return owned(client);
    }

    List<FileClient> clients() {
        return List.copyOf(clients);
    }

    S3Adapter s3() {
        return s3;
    }

    /** Returns a client that sees the stored layout. */
    FilerClient filer() {
        return filer;
    }

    WebDavAdapter webDav(String user) {
        return owned(new WebDavAdapter("WebDAV", webDav.address().httpPort(), user));
    }

    SftpAdapter sftp(String user) throws IOException {
        return owned(new SftpAdapter(sftp.address().httpPort(), user));
    }

    /** Returns the messages that were delivered for an object, in order. */
    List<String> events(String bucket, String key) {
        return List.copyOf(events.getOrDefault(bucket + "/" + key, List.of()));
    }

    @Override
    public void close() throws IOException {
        AllProtocolsCluster.closeAll(resources);
    }
}
