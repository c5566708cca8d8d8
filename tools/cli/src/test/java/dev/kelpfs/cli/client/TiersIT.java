package dev.kelpfs.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.kelpfs.admin.ProgressMeter;
import dev.kelpfs.admin.volume.TierChange;
import dev.kelpfs.admin.volume.Tiers;
import dev.kelpfs.cli.client.FaultyCalls.CrashPoint;
import dev.kelpfs.cli.client.InProcessCluster.Node;
import dev.kelpfs.cli.client.InProcessCluster.ShellResult;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.core.config.TierBackend;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.remote.RemoteStorages;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.ShardRatios;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.s3.S3Config;
import dev.kelpfs.s3.S3Server;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.storage.StoreEnvironment;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.SeededRounds;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.volume.DataDirectorySettings;
import dev.kelpfs.volume.VolumeServerConfig;
import dev.kelpfs.volume.copy.VolumeBackup;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.remote.RemoteConf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests tiers with a second Kelp cluster as the bucket. A normal run samples a few interruptions;
 * {@code -Dkelp.rounds=1000} runs them all.
 */
class TiersIT {
    private static final int FILES = 8;
    private static final int CASES = 3;
    private static final String BUCKET = "tier";
    private static final PortPair MASTER_PORTS = PortPair.reserve();

    private static TestDirectory directory;
    private static TestDirectory remoteDirectory;
    private static InProcessCluster remote;
    private static InProcessCluster cluster;
    private static RemoteStorage bucket;

    @BeforeAll
    static void start() throws Exception {
        directory = TestDirectory.create("TiersIT");
        remoteDirectory = TestDirectory.create("TiersIT-bucket");
        String endpoint = startRemote();
        bucket = RemoteStorages.open(
                RemoteConf.newBuilder()
                        .setS3Endpoint(endpoint)
                        .setS3ForcePathStyle(true)
                        .build(),
                EndpointPolicy.ANY);
        bucket.createBucket(BUCKET);
        List<TierBackend> backends =
                List.of(new TierBackend("s3", "default", Map.of("bucket", BUCKET, "endpoint", endpoint)));
        cluster = new InProcessCluster(
                directory,
                config -> InProcessCluster.NO_REPAIR
                        .apply(config)
                        .withListeners(Listeners.on(ClusterBuilder.HOST, MASTER_PORTS.http()))
                        .with(MasterConfig.TIER_BACKENDS, backends));
        cluster.startServer("v0", "rack");
        for (String name : List.of("v1", "v2")) {
            DataDirectorySettings ssd = new DataDirectorySettings(
                    Files.createDirectory(directory.resolve(name + "-ssd")),
                    new DiskType("ssd"),
                    1,
                    DataDirectorySettings.MinFree.DEFAULT,
                    List.of());
            cluster.startServer(
                    name,
                    "rack",
                    config -> config.with(
                            VolumeServerConfig.DIRECTORIES,
                            List.of(config.get(VolumeServerConfig.DIRECTORIES).getFirst(), ssd)));
        }
        cluster.startStopped();
    }

    private static String startRemote() throws Exception {
        remote = new InProcessCluster(remoteDirectory);
        remote.startServer("data", "rack");
        try (FilerClient filer = BackupDirectory.connect(remote)) {
            filer.create(CreateEntryRequest.newBuilder()
                    .setDirectory("/etc/iam/identities")
                    .setEntry(Entry.newBuilder()
                            .setName("anonymous.json")
                            .setContent(ByteString.copyFromUtf8("{\"name\": \"anonymous\", \"actions\": [\"Admin\"]}"))
                            .setAttributes(
                                    FuseAttributes.newBuilder().setMtime(1).setFileMode(0600)))
                    .build());
        }
        S3Config config = new S3Config(ClusterBuilder.LOOPBACK, Identities.NONE);
        return "http://"
                + remote.add(context -> S3Server.start(config, context.files(), context.environment())
                                .server())
                        .address()
                        .http();
    }

    @AfterAll
    static void stop() throws Exception {
        bucket.close();
        cluster.close();
        remote.close();
        directory.close();
        remoteDirectory.close();
        MASTER_PORTS.close();
    }

    private static String run(String commands) throws Exception {
        ShellResult result = cluster.shell("lock; " + commands + "; unlock");
        assertThat(result.succeeded())
                .as(commands + ": " + result.out() + result.err())
                .isTrue();
        return result.out();
    }

    private static ReplicatedVolume await(StoredFiles files, Predicate<ReplicatedVolume> condition) throws Exception {
        return Await.value(
                "the master lists the replicas",
                Await.MAX_TIMEOUT,
                () -> ClusterView.of(cluster.topology(), ShardRatios.DEFAULT)
                        .volume(VolumeId.parse(files.volume()))
                        .filter(condition));
    }

    private static ReplicatedVolume volume(StoredFiles files) throws Exception {
        return await(files, volume -> volume.replicas().size() == 2);
    }

    private static Node node(VolumeReplica replica) {
        return cluster.servers().stream()
                .filter(node -> node.address().equals(replica.address().http()))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> objects(String collection) throws IOException {
        List<String> keys = new ArrayList<>();
        bucket.list(BUCKET, collection + "_", object -> keys.add(object.key()));
        return keys;
    }

    private static void restartAll() throws Exception {
        cluster.servers().forEach(Node::stop);
        cluster.startStopped();
    }

    @Test
    void allReplicasShareOneObjectFromUploadToDownload() throws Exception {
        StoredFiles files = StoredFiles.store(cluster, FILES, "001", "cycle");
        String id = " -volumeId=" + files.volume();
        assertThat(cluster.shell("lock; volume.tier.upload -dest=s3.other" + id).err())
                .contains("s3.other is not configured");
        files.post(volume(files).addresses().getFirst().http(), files.freshId(FILES), new byte[] {1});
        assertThat(run("volume.tier.upload -dest=s3 -collection=cycle")).contains("no volumes to upload");

        run("volume.tier.upload -dest=s3 -collection=cycle -fullPercent=0 -quietFor=0s");
        assertThat(files.onDisk("\\.dat")).isEmpty();
        List<String> uploaded = objects("cycle");
        assertThat(uploaded).hasSize(1);
        Path backup = Files.createDirectory(directory.resolve("backup"));
        backUp(files, backup);
        for (int i = 0; i < FILES - 1; i++)
            files.delete(volume(files).addresses().get(i % 2).http(), files.first());
        files.assertAsStored("after deletions");
        backUp(files, backup);
        restartAll();
        volume(files);
        files.awaitAsStored("after a restart");

        assertThat(run("volume.tier.compact" + id)).contains("compacted volume");
        assertThat(objects("cycle")).hasSize(1).isNotEqualTo(uploaded);
        files.assertAsStored("after compaction");

        run("volume.delete -keepFiles=false -node="
                + volume(files).addresses().getFirst().http() + id);
        await(files, Predicate.not(volume -> volume.missingReplicas() == 0));
        run("volume.fix.replication -collectionPattern=cycle -apply");
        assertThat(volume(files).replicas()).allMatch(VolumeReplica::tiered);
        files.awaitAsStored("after re-replication");

        run("volume.tier.download" + id);
        assertThat(files.onDisk("\\.dat")).hasSize(2);
        assertThat(files.onDisk("\\.tombstones")).hasSize(2);
        assertThat(objects("cycle")).isEmpty();
        files.post(volume(files).addresses().getFirst().http(), files.first(), new byte[] {2});
        files.assertAsStored("after the download");
    }

    /** The backup's store has no access to the tier. */
    private static void backUp(StoredFiles files, Path path) throws Exception {
        StoreEnvironment offline =
                new StoreEnvironment(RealDisk.create(), InstantSource.system(), Ticker.system(), cluster.random());
        try (VolumeBackup backup = VolumeBackup.open(path, offline, cluster.channels())) {
            ReplicatedVolume volume = volume(files);
            assertThat(backup.update(volume.id(), volume.addresses().getFirst(), (_, _) -> {})
                            .files())
                    .isEqualTo(files.live().size());
        }
    }

    @Test
    void objectIsDeletedOnlyWithItsLastReplica() throws Exception {
        StoredFiles files = StoredFiles.store(cluster, FILES, "001", "last");
        String id = " -volumeId=" + files.volume();
        run("volume.tier.upload -dest=s3" + id);
        List<VolumeReplica> replicas = volume(files).replicas();
        String first = " -node=" + replicas.getFirst().address().http() + id;
        String second = " -node=" + replicas.getLast().address().http() + id;

        node(replicas.getLast()).stop();
        await(files, volume -> volume.replicas().size() == 1);
        run("volume.delete" + first);
        assertThat(objects("last")).as("while the other replica is down").hasSize(1);
        cluster.startStopped();
        files.awaitAsStored("with one replica");

        run("volume.copy -source=" + replicas.getLast().address().http() + " -target="
                + replicas.getFirst().address().http() + id);
        run("volume.unmount" + second);
        await(files, volume -> volume.replicas().size() == 1);
        run("volume.delete" + first);
        assertThat(objects("last")).as("while the other replica is not mounted").hasSize(1);
        run("volume.mount" + second);
        files.awaitAsStored("after mounting");

        await(files, volume -> volume.isOn(replicas.getLast().server()));
        run("volume.delete" + second);
        assertThat(objects("last")).isEmpty();
    }

    @Test
    void checkFailsWithoutTheObjectAndKeptFilesAreStillRead() throws Exception {
        StoredFiles kept = StoredFiles.store(cluster, FILES, "001", "kept");
        StoredFiles lost = StoredFiles.store(cluster, FILES, "001", "lost");
        run("volume.tier.upload -dest=s3 -keepLocalDatFile -volumeId=" + kept.volume());
        run("volume.tier.upload -dest=s3 -volumeId=" + lost.volume());
        assertThat(volume(kept).replicas()).allMatch(VolumeReplica::tiered);
        Await.until(
                "the cluster is healthy",
                Await.MAX_TIMEOUT,
                () -> cluster.shell("cluster.check").succeeded());

        bucket.delete(BUCKET, objects("kept").getFirst());
        kept.assertAsStored("without the object");
        run("volume.tier.download -collection=kept");

        String key = objects("lost").getFirst();
        bucket.copy(BUCKET, key, "saved");
        bucket.delete(BUCKET, key);
        assertThat(lost.send("GET", volume(lost).addresses().getFirst().http() + "/" + lost.first(), new byte[0])
                        .statusCode())
                .isEqualTo(500);
        assertCheckFails(lost);
        restartAll();
        assertCheckFails(lost);

        bucket.copy(BUCKET, "saved", key);
        volume(lost);
        lost.awaitAsStored("once the object is back");
        run("collection.delete -collection=lost -apply");
        Await.until(
                "the object is deleted",
                Await.MAX_TIMEOUT,
                () -> objects("lost").isEmpty());
    }

    private static void assertCheckFails(StoredFiles files) throws Exception {
        Await.until("the check reports only that volume", Await.MAX_TIMEOUT, () -> {
            ShellResult check = cluster.shell("cluster.check");
            assertThat(check.succeeded()).isFalse();
            return check.out().contains("cannot read volume " + files.volume() + ": ");
        });
    }

    @Test
    void movesReplicasBetweenDiskTypes() throws Exception {
        StoredFiles files = StoredFiles.store(cluster, FILES, "001", "hot");
        String move = "volume.tier.move -collectionPattern=hot -fullPercent=0 -quietFor=0s ";
        assertThat(cluster.shell(move + "-toDiskType=hdd").err()).contains("must differ");
        assertThat(cluster.shell("lock; " + move + "-toDiskType=nvme -apply").err())
                .contains("too few servers with free nvme");

        run(move + "-toDiskType=ssd -apply");
        assertThat(volume(files).replicas()).extracting(VolumeReplica::diskType).containsOnly(new DiskType("ssd"));
        assertThat(files.onDisk("\\.dat")).isEmpty();
        files.awaitAsStored("on ssd");

        run(move + "-fromDiskType=ssd -apply");
        assertThat(files.onDisk("\\.dat")).hasSize(2);
        files.post(volume(files).addresses().getFirst().http(), files.freshId(FILES), new byte[] {1});
        files.assertAsStored("on hdd");
    }

    private enum Operation {
        UPLOAD,
        COMPACT,
        DOWNLOAD
    }

    private record Case(Operation operation, int call, CrashPoint crashPoint) {}

    @Test
    void interruptedChangesLoseNothingAndAreFinishedByRepeatingThem() throws Exception {
        Seed seed = Seed.announced("TiersIT");
        StoredFiles files = StoredFiles.store(cluster, 3, "001", "crash");
        List<Case> cases = new ArrayList<>();
        for (Operation operation : Operation.values()) {
            int calls = interrupt(files, new Case(operation, 0, CrashPoint.CLIENT_BEFORE));
            for (int call = 1; call <= calls; call++) {
                for (CrashPoint crashPoint : CrashPoint.values()) cases.add(new Case(operation, call, crashPoint));
            }
        }
        Collections.shuffle(cases, new Random(seed.value()));
        int next = 3;
        for (Case chosen : cases.stream()
                .limit(Long.getLong(SeededRounds.ROUNDS_PROPERTY, CASES))
                .toList()) {
            try {
                String server = volume(files).addresses().getFirst().http();
                String doomed = files.freshId(next++);
                files.post(server, doomed, new byte[] {1});
                if (chosen.operation != Operation.UPLOAD) finish(files, Operation.UPLOAD);
                files.delete(server, doomed);
                interrupt(files, chosen);
                files.awaitAsStored("after the interruption");
                finish(files, chosen.operation);
                files.awaitAsStored("once finished");
                finish(files, Operation.DOWNLOAD);
            } catch (Exception | AssertionError e) {
                throw new AssertionError(chosen + " of seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    /** Returns the number of calls. */
    private static int interrupt(StoredFiles files, Case chosen) throws Exception {
        try (FaultyCalls calls = new FaultyCalls(cluster, chosen.call, chosen.crashPoint)) {
            ReplicatedVolume volume = await(
                    files,
                    found -> found.replicas().size() == 2
                            && !Tiers.isMixed(found)
                            && Tiers.isTiered(found) == (chosen.operation != Operation.UPLOAD));
            TierChange change =
                    new TierChange(volume, calls.channels(), cluster.random(), () -> true, ProgressMeter.NONE);
            try {
                switch (chosen.operation) {
                    case UPLOAD -> change.upload("s3.default", false);
                    case COMPACT -> change.compact();
                    case DOWNLOAD -> change.download();
                }
            } catch (StepFailedException expected) {
                if (!calls.hasTriggered()) throw expected;
            }
            cluster.startStopped();
            return calls.count();
        }
    }

    /** Repeats a command until it succeeds, since an interrupted call may still be running. */
    private static void finish(StoredFiles files, Operation operation) throws Exception {
        String command = switch (operation) {
            case UPLOAD -> "upload -dest=s3";
            case COMPACT -> "compact -garbageThreshold=0";
            case DOWNLOAD -> "download";
        };
        Await.value("volume.tier." + command, Await.MAX_TIMEOUT, () -> {
            ShellResult result = cluster.shell("lock; volume.tier." + command + " -volumeId=" + files.volume());
            if (!result.succeeded()) throw new IOException(result.err());
            boolean isDone = files.onDisk("\\.dat").size() == (operation == Operation.DOWNLOAD ? 2 : 0);
            return Optional.of(result).filter(_ -> isDone);
        });
    }
}
