package dev.kelpfs.cli.client;

import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.backup.ClusterBackup;
import dev.kelpfs.admin.backup.ClusterRestore;
import dev.kelpfs.admin.backup.SavedCluster;
import dev.kelpfs.admin.files.RecoveryClient;
import dev.kelpfs.cli.FakeWorld;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.storage.StoreEnvironment;
import dev.kelpfs.volume.ec.ShardBackup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Directory that holds the backup of an in-process cluster. */
record BackupDirectory(Path path) {
    private static final Disk DISK = RealDisk.create();

    /** Starts the cluster's filer and connects to it. */
    static FilerClient connect(InProcessCluster cluster) throws Exception {
        return FilerClient.connect(FilerClientOptions.of(cluster.startFiler().address()));
    }

    private static StoreEnvironment environment() {
        ProcessContext fake = new FakeWorld().context();
        return new StoreEnvironment(
                DISK, fake.clock(), fake.ticker(), fake.random().get());
    }

    private static MasterRpc masters(InProcessCluster cluster, RpcChannels channels) {
        return new MasterRpc(List.of(cluster.masterAddress()), channels, Ticker.system(), Duration.ZERO);
    }

    static RecoveryClient recovery(InProcessCluster cluster, RpcChannels channels) throws IOException {
        return new RecoveryClient(channels, Ticker.system(), cluster.filer());
    }

    SavedCluster open(RpcChannels channels) throws IOException {
        return SavedCluster.open(environment(), path, channels);
    }

    /** Result of {@code cluster.backup} and the problems it reported. */
    record Saved(ClusterBackup.Report report, List<String> problems) {}

    Saved save(InProcessCluster cluster, FilerClient filer) throws IOException {
        List<String> problems = new ArrayList<>();
        return new Saved(save(cluster, filer, cluster.channels(), problems::add), problems);
    }

    ClusterBackup.Report save(
            InProcessCluster cluster, FilerClient filer, RpcChannels channels, Consumer<String> onProblem)
            throws IOException {
        try (SavedCluster saved = open(channels);
                ShardBackup shards = ShardBackup.open(saved.shards(), environment(), channels)) {
            return new ClusterBackup(
                            saved,
                            filer,
                            recovery(cluster, channels),
                            masters(cluster, channels),
                            shards,
                            onProblem::accept)
                    .run();
        }
    }

    boolean restore(InProcessCluster cluster, FilerClient filer, RpcChannels channels) throws IOException {
        return restore(cluster, filer, channels, _ -> {});
    }

    boolean restore(InProcessCluster cluster, FilerClient filer, RpcChannels channels, Consumer<String> onMessage)
            throws IOException {
        try (SavedCluster saved = open(channels)) {
            return new ClusterRestore(
                            saved,
                            filer,
                            recovery(cluster, channels),
                            masters(cluster, channels),
                            environment(),
                            onMessage::accept)
                    .run(false);
        }
    }
}
