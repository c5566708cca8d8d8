package dev.kelpfs.s3;

import static dev.kelpfs.filer.cluster.ClusterBuilder.HOST;
import static dev.kelpfs.filer.cluster.ClusterBuilder.LOOPBACK;
import static java.util.function.UnaryOperator.identity;

import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filer.FilerConfig;
import dev.kelpfs.filer.cluster.Cluster;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.ClusterRuntime;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.encryption.KeySource;
import dev.kelpfs.filesystem.local.LocalFileTree;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.master.growth.GrowthSettings;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.List;
import java.util.function.UnaryOperator;

/** An in-process master, volume server, filer and S3 gateway on free ports. */
final class S3Cluster implements AutoCloseable {
    /** Grows one volume per bucket, because the tests create hundreds of buckets. */
    private static final GrowthSettings ONE_VOLUME = new GrowthSettings(1, 1, 1, 1, 0.9, false, false);

    private final ClusterRuntime runtime = new ClusterRuntime(RealDisk.create());
    private final Cluster cluster;
    private final FileTree files;
    private final S3Server gateway;
    private final ReceivedEvents events = new ReceivedEvents("test");

    private S3Cluster(
            TestDirectory directory,
            Identities identities,
            UnaryOperator<S3Config> options,
            UnaryOperator<FilerConfig> filer)
            throws IOException {
        cluster = new ClusterBuilder(runtime::environment)
                .add(ClusterBuilder.master(
                        directory.resolve("master"), config -> config.with(MasterConfig.GROWTH, ONE_VOLUME)))
                .add(ClusterBuilder.volumeServer(
                        Files.createDirectory(directory.resolve("data")), config -> config.withMaxVolumes(5000)))
                .add(ClusterBuilder.filer(directory.resolve("filer"), filer))
                .start();
        files = new LocalFileTree(cluster.files().stored());
        S3Config config = options.apply(new S3Config(LOOPBACK, identities).with(S3Config.EVENTS, events));
        gateway = S3Server.start(config, cluster.files(), runtime.environment());
        cluster.add(_ -> gateway.server(), runtime::environment);
    }

    static S3Cluster start(TestDirectory directory, Identities identities) throws IOException {
        return start(directory, identities, identity());
    }

    static S3Cluster start(TestDirectory directory, Identities identities, UnaryOperator<S3Config> options)
            throws IOException {
        return new S3Cluster(directory, identities, options, identity());
    }

    /** Starts a cluster whose filer and gateway have the same keys. */
    static S3Cluster start(TestDirectory directory, Identities identities, KeySource keys) throws IOException {
        return new S3Cluster(
                directory,
                identities,
                config -> config.with(S3Config.ENCRYPTION, keys),
                config -> config.with(FilerConfig.ENCRYPTION, keys));
    }

    /** Starts a cluster whose filer has its own settings. */
    static S3Cluster startWithFiler(TestDirectory directory, Identities identities, UnaryOperator<FilerConfig> filer)
            throws IOException {
        return new S3Cluster(directory, identities, identity(), filer);
    }

    /** Starts another gateway that connects to the filer over the network, as {@code weed s3} does. */
    S3Server startGateway(UnaryOperator<S3Config> settings) throws IOException {
        S3Config config = settings.apply(new S3Config(LOOPBACK, Identities.NONE));
        S3Server started = S3Server.start(config, List.of(cluster.filer().address()), runtime.environment());
        cluster.add(_ -> started.server(), runtime::environment);
        return started;
    }

    S3Server gateway() {
        return gateway;
    }

    /** Returns the events that the gateway sends to targets of kind {@code test}. */
    ReceivedEvents events() {
        return events;
    }

    /** Returns the filer's {@code host:port}. */
    String filer() {
        return cluster.filer().address().http();
    }

    /** Returns the gateway's view of the filer. */
    FileTree files() {
        return files;
    }

    /** Returns the files as all other protocols see them. */
    FileTree view() {
        return new LocalFileTree(cluster.files());
    }

    URI url() {
        return URI.create("http://" + HOST + ":" + gateway.server().address().httpPort());
    }

    @Override
    public void close() throws IOException {
        cluster.close();
        runtime.close();
    }
}
