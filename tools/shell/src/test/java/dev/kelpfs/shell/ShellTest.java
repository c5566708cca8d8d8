package dev.kelpfs.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.flags.CommandLine;
import dev.kelpfs.flags.ParseResult;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.volume.ScrubVolumeRequest;
import dev.kelpfs.wire.volume.ScrubVolumeResponse;
import dev.kelpfs.wire.volume.VolumeScrubMode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests shell commands against fake servers on real sockets. */
class ShellTest {
    private final FakeCluster cluster;

    ShellTest() throws IOException {
        cluster = new FakeCluster();
    }

    @BeforeEach
    void addVolumes() {
        cluster.master.volumes.add(FakeMaster.volume(3, "").build());
        cluster.master.volumes.add(FakeMaster.volume(7, "pics")
                .setReadOnly(true)
                .setReplicaPlacement(1)
                .build());
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void helpNeedsNoMasterAndListsEveryCommand() throws Exception {
        assertThat(cluster.shell("help", "? volume.list", "help nonsense")).isFalse();
        assertThat(cluster.out())
                .contains(
                        "\nBuckets\n",
                        "      > s3.bucket.create -name=pictures -owner=anna\n",
                        "  lock                           acquire the exclusive admin lock",
                        "  cluster.check  ",
                        "  volume.vacuum  ")
                .contains("volume.list: list all volumes", "For options, run: volume.list -h");
        assertThat(cluster.err()).contains("unknown command: nonsense");
    }

    @Test
    void examplesInTheHelpAreValid() {
        for (ShellCommand command : ShellCommands.all()) {
            List<String> words = List.of(ShellHelp.example(command).split(" +"));
            ParseResult result = new CommandLine(command.flags(), Map.of(), _ -> Optional.empty())
                    .read(ShortFlags.expand(words.subList(1, words.size()), command.flags()));
            assertThat(result)
                    .as("%s", words)
                    .isInstanceOfSatisfying(
                            ParseResult.Parsed.class,
                            parsed -> assertThat(command.takesArguments()
                                            || parsed.positionals().isEmpty())
                                    .as("%s", words)
                                    .isTrue());
        }
    }

    @Test
    void continuesAfterFailureAndReportsItOnExit() throws Exception {
        assertThat(cluster.shell("volume.lst; collection.list")).isFalse();
        assertThat(cluster.err()).contains("unknown command: volume.lst", "did you mean volume.list?");
        assertThat(cluster.out()).contains("Total 2 collections.");

        assertThat(cluster.shell("volume.list -nonsense")).isFalse();
        assertThat(cluster.err()).contains("flag provided but not defined: -nonsense", "run: volume.list -h");
        assertThat(cluster.shell("volume.list 'open")).isFalse();
        assertThat(cluster.err()).contains("unterminated ' quote");
        assertThat(cluster.shell("volume.list -h", "", " ; ", "exit", "nonsense"))
                .isTrue();
        assertThat(cluster.err())
                .contains("Usage of volume.list:", "-collectionPattern")
                .doesNotContain("nonsense", "-options");
    }

    @Test
    void auditsMutatingCommandsWithSecretsRedacted() {
        assertThat(Stream.of(
                                "volume.list",
                                "volume.balance",
                                "volume.balance -apply",
                                "volume.balance -force",
                                "ec.encode -volumeId=7",
                                "ec.encode -volumeId=7 -apply=false",
                                "s3.bucket.quota -name=a",
                                "s3.bucket.quota -name=a -op=remove",
                                "volume.fsck",
                                "fs.rm -r /a",
                                "lock",
                                "remote.cache -dir=/a -dryRun")
                        .filter(ShellTest::changes))
                .containsExactly(
                        "volume.balance -apply",
                        "volume.balance -force",
                        "ec.encode -volumeId=7",
                        "s3.bucket.quota -name=a -op=remove",
                        "fs.rm -r /a");
        for (ShellCommand command : ShellCommands.all()) {
            assertThat(command.flags().flags().stream().map(flag -> flag.name()).toList())
                    .as(command.name())
                    .containsAll(command.mutatingFlags().orElse(Set.of()));
        }
        assertThat(ChangeRecorder.text(
                        ShellLine.words("s3.configure -access_key=ID -secret_key=S -user 'a b' -secret_key S"
                                + " -x=https://u:p@host/a?token=S")))
                .isEqualTo("s3.configure -access_key=ID -secret_key=… -user 'a b' -secret_key … -x=https://host/…");
    }

    private static boolean changes(String line) {
        List<String> words = ShellLine.words(line);
        ShellCommand command = ShellCommands.all().stream()
                .filter(each -> each.name().equals(words.getFirst()))
                .findFirst()
                .orElseThrow();
        ParseResult read = new CommandLine(command.flags(), Map.of(), file -> Optional.empty())
                .read(words.subList(1, words.size()));
        return read instanceof ParseResult.Parsed(var flags, var _) && ChangeRecorder.isMutating(command, flags);
    }

    @Test
    void mutatingCommandRequiresLock() throws Exception {
        assertThat(cluster.shell("volume.delete -node=127.0.0.1:8080 -volumeId=3"))
                .isFalse();
        assertThat(cluster.err())
                .isEqualTo("error: volume.delete: changing the cluster requires the admin lock; run lock first\n");
        assertThat(cluster.master.volumes).hasSize(2);

        assertThat(cluster.shell("lock; volume.delete -node=127.0.0.1:8080 -volumeId=3; unlock; unlock"))
                .isTrue();
        assertThat(cluster.out()).startsWith("deleted volume 3 from 127.0.0.1:8080");
        assertThat(cluster.master.volumes).hasSize(1);
        Await.until("the lock is released", Await.MAX_TIMEOUT, () -> cluster.master.releases.get() == 1);
    }

    @Test
    void releasesLockOnExit() throws Exception {
        assertThat(cluster.shell("lock")).isTrue();
        Await.until("the lock is released", Await.MAX_TIMEOUT, () -> cluster.master.releases.get() == 1);
    }

    @Test
    void reportsLockHolderAndWaits() throws Exception {
        cluster.master.otherHolder = "10.0.0.1";
        cluster.master.rejections.set(2);
        assertThat(cluster.shell("lock")).isTrue();
        assertThat(cluster.err())
                .isEqualTo("waiting for the lock, currently held by 10.0.0.1 (volume.balance)\nlock acquired\n");
    }

    @Test
    void listsVolumesAsTree() throws Exception {
        assertThat(cluster.shell("volume.list")).isTrue();
        assertThat(cluster.out()).isEqualTo("""
                Topology volumeSizeLimit:30720 MB hdd(volume:2/8 active:2 free:6 remote:0)
                  DataCenter dc1 hdd(volume:2/8 active:2 free:6 remote:0)
                    Rack r1 hdd(volume:2/8 active:2 free:6 remote:0)
                      DataNode 127.0.0.1:8080 hdd(volume:2/8 active:2 free:6 remote:0)
                        Disk hdd(volume:2/8 active:2 free:6 remote:0) id:0
                          volume Id:3, Size:3000, ReplicaPlacement:000, Collection:, Version:3, Ttl:, FileCount:10, \
                DeleteCount:1, DeletedByteCount:50, ReadOnly:false, ModifiedAtSecond:1700000000\s
                          volume Id:7, Size:7000, ReplicaPlacement:001, Collection:pics, Version:3, Ttl:, FileCount:10, \
                DeleteCount:1, DeletedByteCount:50, ReadOnly:true, ModifiedAtSecond:1700000000\s
                        Disk hdd {Size:10000 FileCount:20 DeletedFileCount:2 DeletedBytes:100}
                      DataNode 127.0.0.1:8080 {Size:10000 FileCount:20 DeletedFileCount:2 DeletedBytes:100}
                    Rack r1 {Size:10000 FileCount:20 DeletedFileCount:2 DeletedBytes:100}
                  DataCenter dc1 {Size:10000 FileCount:20 DeletedFileCount:2 DeletedBytes:100}
                total size:10000 file_count:20 deleted_file:2 deleted_bytes:100
                """);
    }

    @Test
    void filtersVolumeTree() throws Exception {
        assertThat(cluster.shell(
                        "volume.list -readonly", "volume.list -writable -v=4", "volume.list -collectionPattern=x*"))
                .isTrue();
        String text = cluster.out();
        assertThat(text.lines().filter(line -> line.startsWith("          volume")))
                .singleElement()
                .asString()
                .contains("Id:7,");
        assertThat(text.lines().filter(line -> line.startsWith("Topology"))).hasSize(3);
        assertThat(text.lines().filter(line -> line.startsWith("  DataCenter dc1 hdd")))
                .hasSize(2);
        assertThat(text).endsWith("total size:0 file_count:0\n");

        assertThat(cluster.shell("volume.list -o=json -volumeId=7")).isTrue();
        JsonNode json = new JsonMapper().readTree(cluster.out());
        JsonNode node =
                json.get("dataCenters").get(0).get("racks").get(0).get("nodes").get(0);
        assertThat(node.get("disks")
                        .get(0)
                        .get("volumes")
                        .get(0)
                        .get("collection")
                        .asString())
                .isEqualTo("pics");
        assertThat(node.get("address").asString()).startsWith("127.0.0.1:8080.");
        assertThat(json.get("sums").get("size").asLong()).isEqualTo(7000);

        assertThat(cluster.shell("volume.list -readonly -writable")).isFalse();
        assertThat(cluster.shell("volume.list -o=xml")).isFalse();
        assertThat(cluster.shell("volume.list more")).isFalse();
        assertThat(cluster.err()).contains("mutually exclusive", "-o must be text or json", "takes only flags");
    }

    @Test
    void warnsAboutVolumeIdInTwoCollections() throws Exception {
        cluster.master.volumes.add(FakeMaster.volume(7, "docs").build());
        assertThat(cluster.shell("volume.list -v=0")).isTrue();
        assertThat(cluster.err()).startsWith("warning: volume id 7 is used by 2 collections: \"docs\", \"pics\" (on ");
    }

    @Test
    void marksVolumesAndVerifiesResult() throws Exception {
        assertThat(cluster.shell("lock", "volume.mark -node 127.0.0.1:8080 -volumeId 3 -readonlyCanDelete"))
                .isTrue();
        assertThat(cluster.volumeServer.marks).singleElement().satisfies(mark -> {
            assertThat(mark.getPersist()).isTrue();
            assertThat(mark.getCanDelete()).isTrue();
        });
        assertThat(cluster.shell("lock", "volume.mark -collection=pics -writable"))
                .isTrue();
        assertThat(cluster.out()).contains("volume 7 on 127.0.0.1:8080.", " is now writable");

        cluster.volumeServer.ignoresMarks = true;
        assertThat(cluster.shell("lock", "volume.mark -collection=_default -writable"))
                .isFalse();
        assertThat(cluster.err()).contains("failed to mark 1 of 1 replicas: volume 3", "still read-only");
    }

    @Test
    void rejectsInvalidMarkArguments() throws Exception {
        assertThat(cluster.shell(
                        "lock",
                        "volume.mark -collection=pics",
                        "volume.mark -collection=pics -writable -readonly",
                        "volume.mark -node=127.0.0.1:8080 -writable",
                        "volume.mark -node=10.1.1.1:8080 -volumeId=3 -writable",
                        "volume.mark -node=127.0.0.1:8080 -volumeId=9 -writable",
                        "volume.mark -collection=no -readonly",
                        "volume.mark -node=127.0.0.1:8080 -volumeId=3 -collection=pics -readonly"))
                .isFalse();
        assertThat(cluster.err().lines())
                .containsExactly(
                        "error: volume.mark: specify exactly one of -writable, -readonly and -readonlyCanDelete",
                        "error: volume.mark: specify exactly one of -writable, -readonly and -readonlyCanDelete",
                        "error: volume.mark: -volumeId is required",
                        "error: volume.mark: volume server 10.1.1.1:8080 not found; known servers: 127.0.0.1:8080",
                        "error: volume.mark: volume 9 is not on 127.0.0.1:8080 or any other server",
                        "error: volume.mark: collection no has no volumes",
                        "error: volume.mark: specify either -node and -volumeId, or -collection");
        assertThat(cluster.volumeServer.marks).isEmpty();
    }

    @Test
    void vacuumsRequestedVolumes() throws Exception {
        assertThat(cluster.shell(
                        "lock", "volume.vacuum -garbageThreshold=0.1 -volumeId=3,7", "volume.vacuum -collection pics"))
                .isTrue();
        assertThat(cluster.master.vacuums)
                .extracting(vacuum -> vacuum.getVolumeId())
                .containsExactly(3, 7, 0);
        assertThat(cluster.master.vacuums.getLast().getCollection()).isEqualTo("pics");
        assertThat(cluster.master.messages).contains("");

        assertThat(cluster.shell("lock", "volume.vacuum -volumeId=3,99", "volume.vacuum -garbageThreshold=2"))
                .isFalse();
        assertThat(cluster.err()).contains("volume 99 not found", "-garbageThreshold must be between 0 and 1");
        assertThat(cluster.master.vacuums).hasSize(3);
    }

    @Test
    void scrubFailsOnBrokenVolume() throws Exception {
        assertThat(cluster.shell("lock", "volume.scrub")).isTrue();
        assertThat(cluster.out())
                .contains(
                        ": 2 volumes with 20 files, 0 broken\n",
                        "total: 1 servers, 2 volumes with 20 files, 0 broken\n");
        assertThat(cluster.volumeServer.scrubs)
                .singleElement()
                .isEqualTo(ScrubVolumeRequest.newBuilder()
                        .setMode(VolumeScrubMode.FULL)
                        .build());

        cluster.volumeServer.scrub = ScrubVolumeResponse.newBuilder()
                .setTotalVolumes(1)
                .setTotalFiles(10)
                .addBrokenVolumeIds(7)
                .addDetails("volume 7: bad")
                .build();
        assertThat(cluster.shell(
                        "lock",
                        "volume.scrub -node=127.0.0.1:8080 -volumeId=7 -mode=index -markBrokenReadonly -details"))
                .isFalse();
        assertThat(cluster.out()).contains("  volume 7: bad\n", "1 broken");
        assertThat(cluster.err()).contains("broken: volume 7 on 127.0.0.1:8080");
        assertThat(cluster.volumeServer.scrubs.getLast())
                .isEqualTo(ScrubVolumeRequest.newBuilder()
                        .setMode(VolumeScrubMode.INDEX)
                        .addVolumeIds(7)
                        .setMarkBrokenVolumesReadonly(true)
                        .build());
        assertThat(cluster.shell("lock", "volume.scrub -o=json")).isFalse();
        assertThat(new JsonMapper()
                        .readTree(cluster.out())
                        .get(0)
                        .get("broken")
                        .get(0)
                        .asInt())
                .isEqualTo(7);

        cluster.err();
        assertThat(cluster.shell(
                        "volume.scrub",
                        "lock",
                        "volume.scrub -mode=all",
                        "volume.scrub -volumeId=3,99",
                        "volume.scrub -node=x:1",
                        "volume.scrub -maxParallelization=0"))
                .isFalse();
        assertThat(cluster.err())
                .contains(
                        "requires the admin lock",
                        "-mode must be index, local or full",
                        "volume 99 not found;",
                        "volume server x:1 not found",
                        "-maxParallelization must be between 1 and");
        assertThat(cluster.volumeServer.scrubs).hasSize(3);
    }

    @Test
    void collectionListCountsEachVolumeOnce() throws Exception {
        cluster.master.volumes.add(
                FakeMaster.volume(7, "pics").setReplicaPlacement(1).build());
        assertThat(cluster.shell("collection.list")).isTrue();
        assertThat(cluster.out()).isEqualTo("""
                collection:""\tvolumeCount:1\tsize:3000\tfileCount:10\tdeletedBytes:50\tdeletion:1
                collection:"pics"\tvolumeCount:1\tsize:7000\tfileCount:10\tdeletedBytes:50\tdeletion:1
                Total 2 collections.
                """);
        assertThat(cluster.shell("collection.list -o json")).isTrue();
        JsonNode json = new JsonMapper().readTree(cluster.out());
        assertThat(json.get(1).get("collection").asString()).isEqualTo("pics");
        assertThat(json.get(1).get("size").asLong()).isEqualTo(7000);
    }

    @Test
    void deletesCollectionOnlyWithApply() throws Exception {
        assertThat(cluster.shell("lock", "collection.delete -collection=pics")).isTrue();
        assertThat(cluster.out()).contains("would delete 1 volume replicas", "-apply");
        assertThat(cluster.master.volumes).hasSize(2);
        assertThat(cluster.shell("lock", "collection.delete -collection=pics -apply"))
                .isTrue();
        assertThat(cluster.out()).isEqualTo("collection pics is deleted\n");
        assertThat(cluster.shell("lock", "collection.delete -collection=_default_ -force"))
                .isTrue();
        assertThat(cluster.master.volumes).isEmpty();
        assertThat(cluster.shell("lock", "collection.delete -collection=pics -apply", "collection.delete -apply"))
                .isFalse();
        assertThat(cluster.err()).contains("collection pics not found", "-collection is required");
    }

    @Test
    void listsProcesses() throws Exception {
        assertThat(cluster.shell("cluster.ps")).isTrue();
        assertThat(cluster.out())
                .contains(
                        "* masters 1\n  * 127.0.0.1:9333.",
                        " (leader)\n",
                        "* volume servers 1\n  * data center dc1\n" + "    * rack r1\n      * 127.0.0.1:8080.",
                        " 4.44\n");
        assertThat(cluster.shell("cluster.ps -o=json")).isTrue();
        JsonNode json = new JsonMapper().readTree(cluster.out());
        assertThat(json.get("volumeServers").get(0).get("version").asString()).isEqualTo("4.44");
        assertThat(json.get("filers")).isEmpty();
    }

    @Test
    void checkFailsWhenPingFails() throws Exception {
        assertThat(cluster.shell("cluster.check")).isFalse();
        assertThat(cluster.out()).contains("only one replica is left of volume 7");
        cluster.master.volumes.removeIf(volume -> volume.getId() == 7);

        assertThat(cluster.shell("cluster.check")).isTrue();
        assertThat(cluster.out())
                .contains(
                        "the cluster has 0 filers: []",
                        "the cluster has 1 volume servers: [127.0.0.1:8080.",
                        "checking master 127.0.0.1:9333.",
                        "ok round trip 2.000ms clock delta 0.500ms",
                        "checking volume server 127.0.0.1:8080.");

        cluster.volumeServer.isPartitioned = true;
        cluster.master.maxVolumes = 0;
        assertThat(cluster.shell("cluster.check -o=json")).isFalse();
        JsonNode json = new JsonMapper().readTree(cluster.out());
        assertThat(json.get("problems").get(0).asString()).contains("the maximum is 0");
        assertThat(json.get("pings")).hasSize(2);
        assertThat(json.get("pings").get(1).get("error").asString()).contains("no route to");
        assertThat(cluster.err()).contains("1 of 2 pings failed, 1 other problem");
    }

    @Test
    void sleepTakesSeconds() throws Exception {
        assertThat(cluster.shell("sleep 1")).isTrue();
        assertThat(cluster.shell("sleep", "sleep 0", "sleep x")).isFalse();
        assertThat(cluster.err().lines()).hasSize(3);
    }

    @Test
    void timesOutWithoutMasterAndReportsAddresses() throws Exception {
        FakeCluster gone = new FakeCluster();
        gone.close();
        cluster.master.address = gone.master.address;
        cluster.timeout = Duration.ofSeconds(1);
        assertThat(cluster.shell("volume.list")).isFalse();
        assertThat(cluster.err())
                .contains("among masters [127.0.0.1:9333.", "no leader found", "check that the masters are running");
    }
}
