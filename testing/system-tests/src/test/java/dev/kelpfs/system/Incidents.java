package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.system.OperatedCluster.Server;
import dev.kelpfs.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the accidents and operator actions that clusters experience over the years. At most one disk is missing at
 * a time.
 */
final class Incidents {
    private final OperatedCluster cluster;
    private final SplittableRandom random;
    private @Nullable Path missingDisk;

    enum Incident {
        VOLUME_SERVER_KILLED,
        MASTER_KILLED,
        FILER_KILLED,
        DISK_VANISHES_OR_RETURNS,
        NEW_ADDRESS,
        DISKS_FULL,
        SERVER_EMPTIED,
        MASTER_DIRECTORY_LOST,
        VOLUME_MOVED_BY_HAND,
        MAINTENANCE
    }

    Incidents(OperatedCluster cluster, SplittableRandom random) {
        this.cluster = cluster;
        this.random = random;
    }

    /** Returns whether a disk is missing, in which case some file data may be unavailable. */
    boolean isDiskMissing() {
        return missingDisk != null;
    }

    void inject(Incident incident) throws Exception {
        Server server = cluster.servers().get(random.nextInt(cluster.servers().size()));
        switch (incident) {
            case VOLUME_SERVER_KILLED -> {
                server.kill();
                server.start();
            }
            case MASTER_KILLED -> {
                cluster.killMaster();
                cluster.startMaster();
            }
            case FILER_KILLED -> {
                cluster.killFiler();
                cluster.startFiler();
            }
            case DISK_VANISHES_OR_RETURNS -> moveDisk(server);
            case NEW_ADDRESS -> {
                server.stop();
                server.changeAddress();
                server.start();
            }
            case DISKS_FULL -> {
                server.stop();
                server.start("-minFreeSpace=100");
                // Space becomes available again a little later.
                runUntilSuccess("volume.list");
                server.stop();
                server.start();
            }
            case SERVER_EMPTIED -> evacuate(server);
            case MASTER_DIRECTORY_LOST -> {
                // Only the master records which volumes a missing disk held.
                remountDisk();
                cluster.killMaster();
                OperatedCluster.delete(cluster.outside("mdir"));
                cluster.startMaster();
            }
            case VOLUME_MOVED_BY_HAND -> moveVolume(server);
            case MAINTENANCE ->
                runUntilSuccess(
                        "lock; volume.fix.replication -apply; volume.balance -apply; volume.vacuum -garbageThreshold=0.01");
        }
    }

    private void runUntilSuccess(String commands) throws InterruptedException {
        Await.until(commands + " succeeds", Await.MAX_TIMEOUT, () -> {
            ToolResult result = cluster.shell(commands);
            if (result.code() != 0) throw new IOException(result.toString());
            return true;
        });
    }

    private void moveDisk(Server server) throws Exception {
        if (isDiskMissing()) {
            remountDisk();
            return;
        }
        Path disk = server.disks().get(random.nextInt(2));
        server.kill();
        Files.move(disk, cluster.outside("unmounted"));
        missingDisk = disk;
        server.start();
    }

    /** Remounts the missing disk, if any. */
    void remountDisk() throws Exception {
        Path disk = missingDisk;
        if (disk == null) return;
        Server server = cluster.servers().stream()
                .filter(each -> each.disks().contains(disk))
                .findAny()
                .orElseThrow();
        server.stop();
        // Data written in the meantime is in the directory hidden by the mount point. Copy it over, as an operator
        // would.
        Path below = cluster.outside("below");
        Files.move(disk, below);
        Files.move(cluster.outside("unmounted"), disk);
        for (Path file : volumeFiles(below)) Files.move(file, disk.resolve(file.getFileName()));
        OperatedCluster.delete(below);
        missingDisk = null;
        server.start();
    }

    private static List<Path> volumeFiles(Path disk) throws IOException {
        try (Stream<Path> files = Files.list(disk)) {
            return files.filter(file -> file.getFileName().toString().matches("(.+_)?[0-9]+\\.[a-z]+"))
                    .toList();
        }
    }

    private void evacuate(Server server) throws Exception {
        remountDisk();
        runUntilSuccess("lock; volumeServer.evacuate -node=" + server.address() + " -apply");
        for (Path disk : server.disks()) {
            assertThat(volumeFiles(disk))
                    .as("%s was evacuated", server.address())
                    .noneMatch(file -> file.toString().endsWith(".dat"));
        }
        server.stop();
        runUntilSuccess("lock; cluster.forget -node=" + server.address());
        for (Path disk : server.disks()) OperatedCluster.delete(disk);
        server.changeAddress();
        server.start();
    }

    /** Moves a volume's files by hand to the next server, choosing a volume that it does not have. */
    private void moveVolume(Server from) throws Exception {
        remountDisk();
        Server to = cluster.servers()
                .get((cluster.servers().indexOf(from) + 1) % cluster.servers().size());
        from.stop();
        to.stop();
        List<String> known = new ArrayList<>();
        for (Path disk : to.disks())
            volumeFiles(disk).forEach(file -> known.add(file.getFileName().toString()));
        List<Path> movable = new ArrayList<>();
        for (Path disk : from.disks()) {
            volumeFiles(disk).stream()
                    .filter(file -> file.toString().endsWith(".dat")
                            && !known.contains(file.getFileName().toString()))
                    .forEach(movable::add);
        }
        if (!movable.isEmpty()) {
            Path data = movable.get(random.nextInt(movable.size()));
            String volume = data.getFileName().toString().replace(".dat", "");
            for (Path file : volumeFiles(data.getParent())) {
                boolean isOfVolume = file.getFileName().toString().startsWith(volume + ".");
                if (isOfVolume) Files.move(file, to.disks().getFirst().resolve(file.getFileName()));
            }
        }
        to.start();
        from.start();
    }
}
