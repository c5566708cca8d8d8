package dev.kelpfs.master.repair;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.repair.plan.RepairPlanner;
import dev.kelpfs.repair.plan.VolumeStep;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Simulates one year of a cluster in which servers have outages or lose disks, and the master's real repair plans run
 * as fast as the network allows. Fails if a volume is lost although there was time to re-replicate it. Not thread-safe.
 */
final class RepairSimulation {
    private static final Duration TICK = Duration.ofMinutes(30);
    private static final int TICKS = 365 * 48;
    private static final int RACKS = 4;
    private static final int SERVERS = 32;
    private static final int VOLUMES = 240;
    private static final int SLOTS = VOLUMES * 6 / SERVERS;
    /** Number of volumes that the network can copy in one tick. */
    private static final int COPIES_PER_TICK = 4;

    private static final int DISK_LOSS_INTERVAL_TICKS = 100;
    private static final int OUTAGE_INTERVAL_TICKS = 20;
    private static final int MAX_OUTAGE_TICKS = 40;
    private static final int RACK_OUTAGE_INTERVAL_TICKS = 2_000;
    /** Ticks allowed for the master to stop waiting for a server and to start executing its repair plan. */
    private static final int PLANNING_TICKS = 3;

    private static final List<String> PLACEMENTS = List.of("001", "010", "011", "002");

    private final RandomGenerator random;
    private final RepairSchedule schedule = new RepairSchedule(RepairSettings.DEFAULT);
    private final List<ReplicaPlacement> placements = new ArrayList<>();
    /** Servers that hold each volume, whether up or down. */
    private final List<Set<Integer>> holders = new ArrayList<>();
    /** Per volume, the number of consecutive ticks with a single, readable replica. */
    private final int[] exposed = new int[VOLUMES];
    /** Per volume, the peak number of single-replica volumes since its exposure began. */
    private final int[] competing = new int[VOLUMES];
    /** Per server, the tick at which it comes back up. */
    private final int[] downUntil = new int[SERVERS];

    private int now;
    private int lostDisks;
    private int copied;
    private int lostVolumes;
    private int maxExposure;

    RepairSimulation(RandomGenerator random) {
        this.random = random;
        for (int volume = 0; volume < VOLUMES; volume++) {
            ReplicaPlacement placement = ReplicaPlacement.parse(PLACEMENTS.get(random.nextInt(PLACEMENTS.size())));
            placements.add(placement);
            holders.add(new HashSet<>(Set.of(random.nextInt(SERVERS))));
        }
        // The initial plans create the remaining replicas.
        while (holders.stream().mapToInt(Set::size).sum()
                < placements.stream().mapToInt(ReplicaPlacement::replicaCount).sum()) {
            RepairPlanner.plan(view(), _ -> true).forEach(this::apply);
        }
        copied = 0;
    }

    int lostDisks() {
        return lostDisks;
    }

    int copied() {
        return copied;
    }

    /** Returns the number of volumes that lost their last replica before there was time to create another. */
    int lostVolumes() {
        return lostVolumes;
    }

    /** Returns the longest time that a volume had a single, readable replica. */
    Duration maxExposure() {
        return TICK.multipliedBy(maxExposure);
    }

    void run() {
        for (now = 1; now <= TICKS; now++) {
            injectFailures();
            repair();
            countExposed();
        }
    }

    private void injectFailures() {
        if (random.nextInt(OUTAGE_INTERVAL_TICKS) == 0)
            takeDown(random.nextInt(SERVERS), 1 + random.nextInt(MAX_OUTAGE_TICKS));
        if (random.nextInt(RACK_OUTAGE_INTERVAL_TICKS) == 0) {
            int rack = random.nextInt(RACKS);
            int ticks = 1 + random.nextInt(MAX_OUTAGE_TICKS);
            for (int server = rack; server < SERVERS; server += RACKS) takeDown(server, ticks);
        }
        if (random.nextInt(DISK_LOSS_INTERVAL_TICKS) == 0) loseDisk(random.nextInt(SERVERS));
    }

    private void takeDown(int server, int ticks) {
        downUntil[server] = Math.max(downUntil[server], now + ticks);
    }

    private void loseDisk(int server) {
        lostDisks++;
        takeDown(server, MAX_OUTAGE_TICKS);
        for (int volume = 0; volume < VOLUMES; volume++) {
            Set<Integer> copies = holders.get(volume);
            if (!copies.remove(server) || !copies.isEmpty()) continue;
            int allowed = PLANNING_TICKS + competing[volume] / COPIES_PER_TICK;
            if (exposed[volume] > allowed) {
                throw new AssertionError("volume " + (volume + 1) + " was lost at tick " + now + " after "
                        + exposed[volume] + " ticks with a single replica; " + allowed
                        + " ticks were enough to copy all " + competing[volume] + " such volumes");
            }
            lostVolumes++;
            // A new volume replaces it.
            copies.add((server + 1) % SERVERS);
        }
    }

    private boolean isUp(int server) {
        return downUntil[server] <= now;
    }

    private void repair() {
        ClusterView view = view();
        List<VolumeStep> plan = RepairPlanner.plan(view, _ -> true);
        if (plan.isEmpty()) {
            schedule.reset();
            return;
        }
        schedule.decide(plan, this::hasOfflineReplica, TICK.toNanos() * now).due().stream()
                .limit(COPIES_PER_TICK)
                .forEach(this::apply);
    }

    private boolean hasOfflineReplica(VolumeId volume) {
        return holders.get((int) volume.value() - 1).stream().anyMatch(server -> !isUp(server));
    }

    private void apply(VolumeStep step) {
        Set<Integer> copies = holders.get((int) step.volume().id().value() - 1);
        switch (step) {
            case VolumeStep.Add add -> {
                copies.add(number(add.target()));
                copied++;
            }
            case VolumeStep.Trim trim -> copies.remove(number(trim.surplus().server()));
            case VolumeStep.Move move -> throw new AssertionError("unexpected move during repair: " + move.describe());
            case VolumeStep.Stuck _ -> {}
        }
    }

    private static int number(StorageServer server) {
        return server.address().httpPort() - 1;
    }

    private void countExposed() {
        int all = (int) holders.stream().filter(copies -> copies.size() == 1).count();
        for (int volume = 0; volume < VOLUMES; volume++) {
            Set<Integer> copies = holders.get(volume);
            if (copies.size() > 1) {
                exposed[volume] = 0;
                competing[volume] = 0;
            } else if (copies.stream().anyMatch(this::isUp)) {
                exposed[volume]++;
                competing[volume] = Math.max(competing[volume], all);
                maxExposure = Math.max(maxExposure, exposed[volume]);
            }
        }
    }

    /** Returns the master's view: the live servers and their volumes. */
    private ClusterView view() {
        Map<Integer, StorageServer> servers = new HashMap<>();
        for (int server = 0; server < SERVERS; server++) {
            if (!isUp(server)) continue;
            int number = server;
            long used =
                    holders.stream().filter(copies -> copies.contains(number)).count();
            servers.put(
                    server,
                    new StorageServer(
                            "s" + server,
                            ServerAddress.of("s" + server, server + 1),
                            "dc",
                            "r" + server % RACKS,
                            Map.of(DiskType.HDD, new StorageServer.Slots(SLOTS, used))));
        }
        List<ReplicatedVolume> volumes = new ArrayList<>();
        for (int volume = 0; volume < VOLUMES; volume++) {
            List<VolumeReplica> replicas = holders.get(volume).stream()
                    .filter(servers::containsKey)
                    .sorted()
                    .map(servers::get)
                    .map(server -> new VolumeReplica(
                            server,
                            DiskType.HDD,
                            VolumeInformationMessage.newBuilder()
                                    .setSize(1)
                                    .setFileCount(1)
                                    .setModifiedAtSecond(1)
                                    .build()))
                    .toList();
            if (replicas.isEmpty()) continue;
            volumes.add(new ReplicatedVolume(
                    new VolumeId(volume + 1), CollectionName.DEFAULT, placements.get(volume), Ttl.NONE, replicas, ""));
        }
        return new ClusterView(
                servers.values().stream()
                        .sorted(Comparator.comparing(StorageServer::id))
                        .toList(),
                volumes);
    }
}
