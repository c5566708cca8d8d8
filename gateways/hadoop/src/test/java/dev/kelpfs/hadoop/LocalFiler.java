package dev.kelpfs.hadoop;

import static java.util.function.UnaryOperator.identity;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filer.cluster.Cluster;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.ClusterRuntime;
import dev.kelpfs.filer.cluster.Member;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import org.apache.hadoop.conf.Configuration;

/** An in-process master, volume server and filer, on ephemeral ports. */
final class LocalFiler implements AutoCloseable {
    private final ClusterRuntime runtime = new ClusterRuntime(RealDisk.create());
    private final Cluster cluster;
    private final Member filer;

    LocalFiler(TestDirectory directory) throws IOException {
        cluster = new ClusterBuilder(runtime::environment)
                .add(ClusterBuilder.master(directory.resolve("master"), identity()))
                .add(ClusterBuilder.volumeServer(Files.createDirectory(directory.resolve("data")), identity()))
                .add(ClusterBuilder.filer(directory.resolve("filer"), identity())
                        .withoutLocalVolumes())
                .start();
        filer = cluster.filer();
    }

    ServerAddress address() {
        return filer.address();
    }

    /** Returns a client for acting as a non-Hadoop application. */
    FilerClient client() {
        return FilerClient.connect(FilerClientOptions.of(filer.address()));
    }

    /** Returns a Hadoop configuration whose default file system is this filer. */
    Configuration configuration() {
        Configuration configuration = new Configuration();
        configuration.set("fs.defaultFS", "seaweedfs://" + filer.address().http());
        configuration.setInt("fs.seaweed.filer.port.grpc", filer.address().grpcPort());
        configuration.set("fs.AbstractFileSystem.seaweedfs.impl", KelpAbstractFileSystem.class.getName());
        return configuration;
    }

    @Override
    public void close() throws IOException {
        cluster.close();
        runtime.close();
    }
}
