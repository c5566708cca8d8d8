package dev.kelpfs.filer;

import static java.util.function.UnaryOperator.identity;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.ForwardingDisk;
import dev.kelpfs.disk.ForwardingFile;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filer.cluster.Cluster;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.ClusterRuntime;
import dev.kelpfs.filer.cluster.Member;
import dev.kelpfs.filer.cluster.ServerFactory;
import dev.kelpfs.filesystem.local.LocalFiles;
import dev.kelpfs.http.HttpRuntime;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.serving.Server;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc.SeaweedFilerBlockingStub;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/** An in-process cluster of a master, a volume server and filers, on ephemeral ports. */
public final class FilerCluster implements AutoCloseable {
    private final AtomicLong dataSyncs = new AtomicLong();
    private final Disk disk = new ForwardingDisk(RealDisk.create()) {
        @Override
        public DiskFile open(Path path, Open mode) throws IOException {
            DiskFile file = super.open(path, mode);
            return path.toString().endsWith(".dat") ? new SyncCountingFile(file, dataSyncs) : file;
        }
    };
    private final ClusterRuntime runtime = new ClusterRuntime(disk);
    private final RpcChannels channels = new RpcChannels(runtime.rpc());
    private final Path directory;
    private final Cluster cluster;

    /** Counts syncs. */
    private static final class SyncCountingFile extends ForwardingFile {
        private final AtomicLong syncs;

        SyncCountingFile(DiskFile file, AtomicLong syncs) {
            super(file);
            this.syncs = syncs;
        }

        @Override
        public void sync() throws IOException {
            super.sync();
            syncs.incrementAndGet();
        }
    }

    private FilerCluster(Path directory) throws IOException {
        this.directory = directory;
        this.cluster = new ClusterBuilder(runtime::environment)
                .add(ClusterBuilder.master(directory.resolve("master"), identity()))
                .add(ClusterBuilder.volumeServer(Files.createDirectory(directory.resolve("data")), identity()))
                .start();
    }

    public static FilerCluster start(TestDirectory directory) throws IOException {
        return new FilerCluster(directory.path());
    }

    /** Restarts the volume server. */
    public void startVolumes() throws IOException {
        cluster.volumeServer().start();
    }

    /**
     * Starts a filer with a dedicated store and group. It calls the volume server in-process, as in
     * {@code weed server}.
     *
     * @param name the name of the store
     * @param changes customizes the default configuration
     */
    public Server filer(String name, UnaryOperator<FilerConfig> changes) throws IOException {
        return restartableFiler(name, changes).server();
    }

    /** Like {@link #filer}, but the filer can be stopped and started again on the same ports. */
    public Member restartableFiler(String name, UnaryOperator<FilerConfig> changes) throws IOException {
        return cluster.add(factory(name, changes), runtime::environment);
    }

    /** Like {@link #filer}, but the filer reaches the volume server over HTTP, as a standalone filer process does. */
    public Server standaloneFiler(String name, UnaryOperator<FilerConfig> changes) throws IOException {
        return cluster.add(factory(name, changes).withoutLocalVolumes(), runtime::environment)
                .server();
    }

    private ServerFactory factory(String name, UnaryOperator<FilerConfig> changes) {
        return ClusterBuilder.filer(
                directory.resolve(name), config -> changes.apply(config.with(FilerConfig.GROUP, name)));
    }

    /** Returns the file API of the most recently started filer, as in-process gateways see it. */
    public LocalFiles files() {
        return cluster.files();
    }

    /** Returns the number of times that volume data files have been synced. */
    public long dataSyncs() {
        return dataSyncs.get();
    }

    public ServerAddress master() {
        return cluster.master().address();
    }

    /** Returns a gRPC stub for a filer. */
    public SeaweedFilerBlockingStub calls(Server filer) {
        return SeaweedFilerGrpc.newBlockingStub(channels.to(filer.address())).withDeadlineAfter(60, TimeUnit.SECONDS);
    }

    /**
     * Sets the path rules over gRPC, as {@code fs.configure} does, because their directory is not accessible over HTTP.
     */
    public void setRules(Server filer, String rules) {
        Entry file = Entry.newBuilder()
                .setName("filer.conf")
                .setContent(ByteString.copyFromUtf8(rules))
                .setAttributes(FuseAttributes.newBuilder().setFileMode(0644).setFileSize(rules.length()))
                .build();
        String error = calls(filer)
                .createEntry(CreateEntryRequest.newBuilder()
                        .setDirectory("/etc/seaweedfs")
                        .setEntry(file)
                        .build())
                .getError();
        if (!error.isEmpty()) throw new IllegalStateException(error);
    }

    /** Stops the volume server. */
    public void stopVolumes() {
        cluster.volumeServer().stop();
    }

    public RpcChannels channels() {
        return channels;
    }

    public RpcRuntime rpc() {
        return runtime.rpc();
    }

    public HttpRuntime http() {
        return runtime.http();
    }

    @Override
    public void close() throws IOException {
        cluster.close();
        channels.close();
        runtime.close();
    }
}
