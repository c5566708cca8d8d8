package dev.kelpfs.cli.cluster;

import dev.kelpfs.cli.FakeWorld;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.volume.ec.ShardBackup;
import java.io.IOException;
import java.nio.file.Path;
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

    private static ProcessContext context() {
        ProcessContext fake = new FakeWorld().context();
        return new ProcessContext(
                fake.environment(),
                fake.in(),
                fake.out(),
                fake.err(),
                fake.terminals(),
                fake.progress(),
                fake.files(),
                () -> DISK,
                fake.clock(),
                fake.ticker(),
                fake.random(),
                fake.home(),
                fake.temporaryDirectory(),
                fake.detectedHost(),
                fake.signals());
    }

    SavedCluster open(RpcChannels channels) throws IOException {
        return SavedCluster.open(context(), path, channels);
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
                ShardBackup shards = ShardBackup.open(saved.shards(), SavedCluster.environment(context()), channels)) {
            ClusterVolumes servers = new ClusterVolumes(List.of(cluster.masterAddress()), channels);
            return new ClusterBackup(
                            saved,
                            filer,
                            servers,
                            shards,
                            onProblem,
                            (what, things) -> context().progress().start(what, things, false))
                    .run();
        }
    }

    boolean restore(InProcessCluster cluster, FilerClient filer, RpcChannels channels) throws IOException {
        try (SavedCluster saved = open(channels)) {
            ClusterVolumes servers = new ClusterVolumes(List.of(cluster.masterAddress()), channels);
            return new ClusterRestore(saved, filer, servers, new VolumeUpload(DISK, channels), context())
                    .run(false, _ -> {});
        }
    }
}
