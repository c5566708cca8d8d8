package dev.kelpfs.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.admin.backup.SavedCluster;
import dev.kelpfs.cli.client.BackupDirectory.Saved;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ShardRatios;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests cluster backups of erasure-coded volumes. */
@ExtendWith(TestDirectories.class)
class EcBackupIT {
    private static final int FILES = 20;

    @Test
    void backsUpShardsAsPlainVolume(TestDirectory directory, TestDirectory first, TestDirectory second)
            throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory, InProcessCluster.NO_REPAIR)) {
            for (int i = 0; i < 5; i++) cluster.startServer("v" + i, "rack");
            try (FilerClient filer = BackupDirectory.connect(cluster)) {
                StoredFiles files = StoredFiles.store(cluster, FILES, "000", "");
                assertThat(cluster.shell("lock; ec.encode -volumeId=" + files.volume())
                                .err())
                        .isEmpty();
                awaitShards(cluster, files, 14);
                files.delete(cluster.servers().get(1).address(), files.first());
                BackupDirectory backup = new BackupDirectory(first.path());
                Saved saved = backup.save(cluster, filer);
                assertThat(saved.problems()).isEmpty();
                assertThat(saved.report().isComplete()).isTrue();
                assertThat(saved.report().copiedBytes()).isPositive();
                assertSame(backup, cluster, files);

                // The second run copies no shards, only the deletions since the first run.
                files.delete(cluster.servers().get(2).address(), files.first());
                assertThat(backup.save(cluster, filer).report().copiedBytes()).isZero();
                assertSame(backup, cluster, files);

                for (Path shard : files.onDisk("\\.ec(00|03|07|12)")) Files.delete(shard);
                for (InProcessCluster.Node server : cluster.servers()) server.stop();
                cluster.startStopped();
                awaitShards(cluster, files, 10);
                BackupDirectory other = new BackupDirectory(second.path());
                assertThat(other.save(cluster, filer).problems()).isEmpty();
                assertSame(other, cluster, files);
            }
        }
    }

    /**
     * Waits until the master lists only the given number of shards. Servers report their shards after they register,
     * and a plain volume may still be listed briefly after it is deleted.
     */
    private static void awaitShards(InProcessCluster cluster, StoredFiles files, int count) throws Exception {
        VolumeId volume = VolumeId.parse(files.volume());
        Await.until("the master lists " + count + " shards", Await.MAX_TIMEOUT, () -> {
            ClusterView topology = ClusterView.of(cluster.topology(), ShardRatios.DEFAULT);
            VolumeShards ecVolume = topology.ecVolumes().get(volume);
            return topology.replicas(volume).isEmpty()
                    && ecVolume != null
                    && ecVolume.shards().values().stream()
                                    .mapToInt(Integer::bitCount)
                                    .sum()
                            == count;
        });
    }

    private static void assertSame(BackupDirectory backup, InProcessCluster cluster, StoredFiles files)
            throws IOException {
        try (SavedCluster saved = backup.open(cluster.channels())) {
            assertThat(files.live().keySet())
                    .isNotEmpty()
                    .allMatch(id -> saved.volumes().has(FileId.parse(id)));
            assertThat(List.copyOf(files.deleted()))
                    .isNotEmpty()
                    .noneMatch(id -> saved.volumes().has(FileId.parse(id)));
        }
    }
}
