package dev.kelpfs.iceberg;

import static dev.kelpfs.filer.cluster.ClusterBuilder.HOST;
import static dev.kelpfs.filer.cluster.ClusterBuilder.LOOPBACK;

import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filer.cluster.Cluster;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.ClusterRuntime;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.local.LocalFileTree;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.master.growth.GrowthSettings;
import dev.kelpfs.s3.S3Config;
import dev.kelpfs.s3.S3Server;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.tables.CatalogEntry;
import dev.kelpfs.tables.NamespaceName;
import dev.kelpfs.tables.TableCatalog;
import dev.kelpfs.tables.TableEntry;
import dev.kelpfs.tables.TableKind;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.apache.iceberg.rest.RESTCatalog;

/** An in-process cluster with the table bucket {@code lake} and two gateways, one of which reaches the filer remotely. */
final class CatalogCluster implements AutoCloseable {
    static final String BUCKET = "lake";
    static final String SECRET = "secret";

    /** Each user's name is also its access key. */
    private static final String USERS = """
            {"identities": [
              {"name": "admin", "credentials": [{"accessKey": "admin", "secretKey": "secret"}], "actions": ["Admin"]},
              {"name": "reader", "credentials": [{"accessKey": "reader", "secretKey": "secret"}],
               "actions": ["Read:lake", "List:lake"]},
              {"name": "team", "credentials": [{"accessKey": "team", "secretKey": "secret"}],
               "actions": ["Admin:lake/team/*"]},
              {"name": "clerk", "credentials": [{"accessKey": "clerk", "secretKey": "secret"}],
               "actions": ["Read:lake", "Write:lake"]},
              {"name": "stranger", "credentials": [{"accessKey": "stranger", "secretKey": "secret"}],
               "actions": ["Admin:other"]}]}""";

    final S3Server local;
    final S3Server remote;

    /** The files as the mount, WebDAV and SFTP see them. */
    final FileTree files;

    final TableCatalog entries;

    private final TestDirectory directory;
    private final ClusterRuntime runtime = new ClusterRuntime(RealDisk.create());
    private final Cluster cluster;

    CatalogCluster() throws IOException {
        directory = TestDirectory.create("iceberg");
        GrowthSettings oneVolume = new GrowthSettings(1, 1, 1, 1, 0.9, false, false);
        cluster = new ClusterBuilder(runtime::environment)
                .add(ClusterBuilder.master(
                        directory.resolve("master"), config -> config.with(MasterConfig.GROWTH, oneVolume)))
                .add(ClusterBuilder.volumeServer(
                        Files.createDirectory(directory.resolve("data")), config -> config.withMaxVolumes(100)))
                .add(ClusterBuilder.filer(directory.resolve("filer"), config -> config))
                .start();
        local = S3Server.start(config(), cluster.files(), runtime.environment());
        cluster.add(_ -> local.server(), runtime::environment);
        remote = startGateway(config -> config, Duration.ZERO);
        files = new LocalFileTree(cluster.files());
        entries = new TableCatalog(files, files.buckets(), InstantSource.system(), new Random());
    }

    private static S3Config config() {
        return new S3Config(LOOPBACK, Identities.parse(USERS, name -> ""))
                .with(S3Config.CATALOG_PORT, Optional.of(new S3Config.CatalogPort(0, true)))
                .with(S3Config.TABLE_BUCKETS, List.of(BUCKET));
    }

    /** Starts a gateway with a remote filer, whose clock is ahead by the given time. */
    S3Server startGateway(UnaryOperator<S3Config> settings, Duration ahead) throws IOException {
        ServerEnvironment real = runtime.environment();
        ServerEnvironment shifted = new ServerEnvironment(
                InstantSource.offset(real.clock(), ahead),
                real.ticker(),
                real.random(),
                real.disk(),
                real.http(),
                real.rpc(),
                real.metrics(),
                real.tls(),
                real.flags(),
                real.fatal());
        S3Server gateway =
                S3Server.start(settings.apply(config()), List.of(cluster.filer().address()), shifted);
        cluster.add(_ -> gateway.server(), runtime::environment);
        return gateway;
    }

    static String catalogUrl(S3Server gateway) {
        return "http://" + HOST + ":" + S3Server.catalogPort(gateway.server()).orElseThrow();
    }

    static String s3Url(S3Server gateway) {
        return "http://" + HOST + ":" + gateway.server().address().httpPort();
    }

    /** Connects Iceberg's own client, which gets nothing but the catalog's address and a key. */
    static RESTCatalog connect(S3Server gateway, String name, String user, Map<String, String> more) {
        Map<String, String> properties = new HashMap<>(Map.of(
                "uri",
                catalogUrl(gateway),
                "oauth2-server-uri",
                catalogUrl(gateway) + "/v1/oauth/tokens",
                "warehouse",
                BUCKET,
                "credential",
                user + ":" + SECRET,
                "io-impl",
                VendedFileIO.class.getName()));
        properties.putAll(more);
        RESTCatalog catalog = new RESTCatalog();
        catalog.initialize(name, properties);
        return catalog;
    }

    EntryPath path(String url) {
        return EntryPath.parse(files.buckets() + "/" + url.substring("s3://".length()));
    }

    boolean exists(String url) throws IOException {
        return files.find(path(url)).isPresent();
    }

    /** Drops all tables, views and namespaces, and deletes their files. */
    void clear() throws IOException {
        for (CatalogEntry namespace : entries.namespaces(BUCKET, NameRange.ALL, TableCatalog.ALL)) {
            for (TableKind kind : TableKind.values()) {
                for (TableEntry table : entries.tables(
                        NamespaceName.parse(BUCKET, namespace.name()), kind, NameRange.ALL, TableCatalog.ALL))
                    entries.pointers().drop(table);
            }
        }
        EntryPath bucket = files.buckets().child(BUCKET);
        for (Entry entry : files.list(bucket).toList()) {
            files.change(List.of(bucket), changes -> {
                changes.delete(bucket.child(entry.getName()));
                return entry;
            });
        }
    }

    @Override
    public void close() throws IOException {
        cluster.close();
        runtime.close();
        directory.close();
    }
}
