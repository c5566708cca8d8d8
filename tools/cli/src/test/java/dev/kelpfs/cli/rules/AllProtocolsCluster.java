package dev.kelpfs.cli.rules;

import static dev.kelpfs.filer.cluster.ClusterBuilder.LOOPBACK;

import dev.kelpfs.cli.client.InProcessCluster;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.filer.cluster.Member;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.s3.S3Config;
import dev.kelpfs.s3.S3Server;
import dev.kelpfs.sftp.SftpConfig;
import dev.kelpfs.sftp.SftpServer;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.webdav.WebDavConfig;
import dev.kelpfs.webdav.WebDavServer;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** A cluster with an adapter for every protocol. One user has a policy with a condition. */
final class AllProtocolsCluster implements AutoCloseable {
    static final String USER = "tester";
    static final String SECRET = "rain-at-noon";

    private static final String IDENTITIES = """
            {"identities": [{"name": "tester", "credentials": [{"accessKey": "tester", "secretKey": "rain-at-noon"}],
              "policyNames": ["ruled"]}],
             "policies": [{"name": "ruled", "content": "%s"}]}""";
    private static final String POLICY = """
            {"Statement": [
              {"Effect": "Allow", "Action": "s3:*", "Resource": "*"},
              {"Effect": "Deny", "Action": ["s3:PutObject", "s3:DeleteObject"], "Resource": "arn:aws:s3:::table/POLICY/*/a/in/*",
               "Condition": {"StringEquals": {"aws:username": "tester"}}}]}""";

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final InProcessCluster cluster;
    private final FilerClient filer;
    private final List<ProtocolAdapter> protocols = new ArrayList<>();

    AllProtocolsCluster(TestDirectory directory, Disk disk) throws Exception {
        this(directory, disk, false);
    }

    AllProtocolsCluster(TestDirectory directory, Disk disk, boolean usesLocalVolumes) throws Exception {
        cluster = new InProcessCluster(directory, disk);
        resources.push(cluster);
        cluster.startServer("data1", "r1");
        cluster.startServer("data2", "r2");
        cluster.startServer("data3", "r2");
        cluster.startFiler(usesLocalVolumes);
        filer = FilerClient.connect(FilerClientOptions.of(cluster.filer()));
        resources.push(filer);
        open(new HttpAdapter(cluster.filer()));
        open(new GrpcAdapter(filer, cluster, directory.resolve("backup.meta")));
        open(new HadoopAdapter(cluster.filer()));
        Identities identities =
                Identities.parse(IDENTITIES.formatted(POLICY.replace("\n", " ").replace("\"", "\\\"")), _ -> "");
        S3Config s3 = new S3Config(LOOPBACK, identities);
        Member embedded = cluster.add(context ->
                S3Server.start(s3, context.files(), context.environment()).server());
        Member standalone = cluster.add(context -> S3Server.start(s3, List.of(cluster.filer()), context.environment())
                .server());
        open(new S3Adapter("S3", embedded.address().httpPort()));
        open(new S3Adapter("S3 remote", standalone.address().httpPort()));
        Member dav = cluster.add(context ->
                WebDavServer.of(new WebDavConfig(LOOPBACK, identities)).start(context.files(), context.environment()));
        open(new WebDavAdapter(dav.address().httpPort()));
        Member sftp = cluster.add(context -> SftpServer.of(new SftpConfig(LOOPBACK, identities))
                .start(List.of(cluster.filer()), context.environment()));
        open(new SftpAdapter(sftp.address().httpPort()));
        if (MountAdapter.isAvailable())
            open(new MountAdapter(filer, directory.resolve("mounted"), directory.resolve("unstored")));
    }

    private void open(ProtocolAdapter protocol) {
        protocols.add(protocol);
        resources.push(protocol);
    }

    InProcessCluster servers() {
        return cluster;
    }

    FilerClient filer() {
        return filer;
    }

    List<ProtocolAdapter> protocols() {
        return List.copyOf(protocols);
    }

    @Override
    public void close() throws IOException {
        closeAll(resources);
    }

    static void closeAll(Deque<AutoCloseable> resources) throws IOException {
        while (!resources.isEmpty()) {
            try {
                resources.pop().close();
            } catch (IOException | RuntimeException e) {
                throw e;
            } catch (Exception e) {
                throw new IOException(e);
            }
        }
    }
}
