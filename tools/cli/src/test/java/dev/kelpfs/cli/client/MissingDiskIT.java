package dev.kelpfs.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.DiskFullException;
import dev.kelpfs.disk.ForwardingDisk;
import dev.kelpfs.disk.ForwardingFile;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.Entry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests a volume server that restarts without one of its disks, leaving an empty directory at the mount point. */
@ExtendWith(TestDirectories.class)
class MissingDiskIT {
    @Test
    void reportsVolumesAsMissingUntilForgotten(TestDirectory directory) throws Exception {
        QuotaDisk disk = new QuotaDisk();
        try (InProcessCluster cluster = new InProcessCluster(directory, disk)) {
            InProcessCluster.Node server = cluster.startServer("disk", "rack");
            try (FilerClient filer = FilerClient.connect(
                    FilerClientOptions.of(cluster.startFiler().address()))) {
                byte[] content = new byte[50_000];
                filer.data().store("/kept", new ByteArrayInputStream(content), Entry.getDefaultInstance());
                Path elsewhere = directory.resolve("elsewhere");
                server.stop();
                Files.move(server.data(), elsewhere);
                Files.createDirectory(server.data());
                server.start();

                Await.until(
                        "the check reports the server and its missing volumes",
                        Await.MAX_TIMEOUT,
                        () -> cluster.shell("cluster.check")
                                .out()
                                .contains("volume server " + server.address() + " has been missing volume"));
                cluster.shell("lock; volume.fsck -findMissingChunksInFiler -reallyDeleteFilerEntries");
                assertThat(filer.find("/kept")).as("its data may come back").isPresent();

                server.stop();
                Files.move(server.data(), directory.resolve("empty"));
                Files.move(elsewhere, server.data());
                server.start();
                Await.until("the file can be read again", Await.MAX_TIMEOUT, () -> isReadable(filer, content.length));
                Await.until(
                        "nothing is missing",
                        Await.MAX_TIMEOUT,
                        () -> !cluster.shell("cluster.check").out().contains("has been missing"));

                // This time the disk is lost permanently.
                server.stop();
                Files.move(server.data(), elsewhere);
                Files.createDirectory(server.data());
                server.start();
                // Wait first: otherwise the volumes from the first outage may still be recorded and would be forgotten
                // instead.
                Await.until(
                        "the check reports the missing volumes again",
                        Await.MAX_TIMEOUT,
                        () -> cluster.shell("cluster.check")
                                .out()
                                .contains("volume server " + server.address() + " has been missing volume"));
                Await.until(
                        "the missing volumes are forgotten",
                        Await.MAX_TIMEOUT,
                        () -> cluster.shell("cluster.forget -missing -node=" + server.address())
                                .out()
                                .matches("removed [1-9]\\d* missing volumes? of \\S+\n"));
                InProcessCluster.ShellResult checked =
                        cluster.shell("lock; volume.fsck -findMissingChunksInFiler -reallyDeleteFilerEntries");
                assertThat(filer.find("/kept"))
                        .as(checked.out() + checked.err())
                        .isEmpty();
                assertFullDiskGetsNoWrites(cluster, filer, disk, server.data());
            }
        }
    }

    /** Regression test: the full server rejected writes, but the master kept assigning files to it. */
    private static void assertFullDiskGetsNoWrites(
            InProcessCluster cluster, FilerClient filer, QuotaDisk disk, Path full) throws Exception {
        cluster.startServer("other", "rack");
        disk.full = full;
        Await.until("all files go to the server with free space", Await.MAX_TIMEOUT, () -> {
            int rejected = disk.rejected.get();
            for (int i = 0; i < 20; i++) {
                filer.data().store("/more/" + i, new ByteArrayInputStream(new byte[10]), Entry.getDefaultInstance());
            }
            return rejected > 0 && disk.rejected.get() == rejected;
        });
    }

    /** A disk on which one directory is out of space even though free space is reported, as with quotas. */
    private static final class QuotaDisk extends ForwardingDisk {
        private final AtomicInteger rejected = new AtomicInteger();
        private volatile Path full = Path.of("none");

        QuotaDisk() {
            super(RealDisk.create());
        }

        @Override
        public DiskFile open(Path path, Open mode) throws IOException {
            return new ForwardingFile(super.open(path, mode)) {
                @Override
                public void write(ByteBuffer[] sources, long offset) throws IOException {
                    if (path.startsWith(full)) {
                        if (path.toString().endsWith(".dat")) rejected.incrementAndGet();
                        throw new DiskFullException(path);
                    }
                    super.write(sources, offset);
                }
            };
        }
    }

    private static boolean isReadable(FilerClient filer, int bytes) throws IOException {
        try (InputStream in = filer.data().open(filer.find("/kept").orElseThrow())) {
            return in.readAllBytes().length == bytes;
        } catch (IOException e) {
            return false;
        }
    }
}
