package dev.kelpfs.filer.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filer.FilerCluster;
import dev.kelpfs.filer.FilerConfig;
import dev.kelpfs.filer.cluster.Member;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.serving.Server;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.FilerGroupGrpc;
import dev.kelpfs.wire.kelp.FilerGroupMember;
import dev.kelpfs.wire.kelp.FilerGroupStatus;
import dev.kelpfs.wire.kelp.FilerGroupStatusRequest;
import dev.kelpfs.wire.kelp.RemoveFilerRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests filers in one group, which replicate their embedded stores with Raft. */
class MultiFilerIT {
    private static final Duration TIMEOUT = Await.MAX_TIMEOUT;

    private static TestDirectory directory;
    private static FilerCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        directory = TestDirectory.create("several-filers");
        cluster = FilerCluster.start(directory);
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
        directory.close();
    }

    @Test
    void secondFilerJoinsAsLearnerAndNeverLowersAvailability() throws Exception {
        Server first = member("learner-1", "learner");
        try (FilerClient one = client(first)) {
            store(one, "/before", "from the snapshot");
            Server second = member("learner-2", "learner");
            try (FilerClient two = client(second)) {
                awaitMembers(first, 1, 1);
                assertThat(read(two, "/before")).isEqualTo("from the snapshot");
                store(two, "/a/file", "two");
                assertThat(read(one, "/a/file")).isEqualTo("two");
                one.rename("/a", "/b");
                assertThat(two.find("/a/file")).isEmpty();
                assertThat(read(two, "/b/file")).isEqualTo("two");
            }
            second.close();
            store(one, "/after", "without the learner");
        } finally {
            first.close();
        }
    }

    @Test
    void threeFilersSurviveLossOfFounderAndReplaceIt() throws Exception {
        Server founder = member("three-1", "three");
        try (Server second = member("three-2", "three");
                Server third = member("three-3", "three");
                FilerClient two = client(second);
                FilerClient three = client(third)) {
            awaitMembers(second, 3, 0);
            awaitMembers(third, 3, 0);
            store(two, "/file", "before");
            founder.close();
            store(three, "/file", "after");
            assertThat(read(two, "/file")).isEqualTo("after");

            try (Server fourth = member("three-4", "three");
                    FilerClient four = client(fourth)) {
                awaitMembers(fourth, 4, 0);
                assertThat(read(four, "/file")).isEqualTo("after");
                Await.until("the founder is removed", TIMEOUT, () -> tryRemove(second, founder));
                awaitMembers(fourth, 3, 0);
            }
        } finally {
            founder.close();
        }
    }

    /** The leader keeps sending to the old incarnation at the same address, which the new one must ignore. */
    @Test
    void wipedFilerRejoinsAtItsOldAddress() throws Exception {
        try (Server first = member("wiped-1", "wiped");
                Server second = member("wiped-2", "wiped");
                FilerClient one = client(first)) {
            Member third = cluster.restartableFiler("wiped-3", config -> config.with(FilerConfig.GROUP, "wiped"));
            try {
                awaitMembers(third.server(), 3, 0);
                store(one, "/file", "kept");
                third.stop();
                for (String name : RealDisk.create().list(directory.path())) {
                    if (name.startsWith("wiped-3"))
                        RealDisk.create().deleteTree(directory.path().resolve(name));
                }
                third.start();
                awaitMembers(third.server(), 3, 0);
                awaitMembers(second, 3, 0);
                try (FilerClient three = client(third.server())) {
                    assertThat(read(three, "/file")).isEqualTo("kept");
                }
            } finally {
                third.stop();
            }
        }
    }

    @Test
    void groupContinuesAfterAllAddressesChange() throws Exception {
        try (Server first = member("moved-1", "moved");
                Server second = member("moved-2", "moved");
                FilerClient one = client(first)) {
            awaitMembers(second, 1, 1);
            store(one, "/before", "old ports");
        }
        try (Server first = member("moved-1", "moved");
                Server second = member("moved-2", "moved");
                FilerClient two = client(second)) {
            awaitMembers(first, 1, 1);
            awaitMembers(second, 1, 1);
            store(two, "/after", "new ports");
            assertThat(read(two, "/before")).isEqualTo("old ports");
        }
    }

    /** A change that one replica cannot apply would stop all of them, again after every restart. */
    @Test
    void replicasApplyPathsLengthenedByRenameAndRejectReservedLinkIds() throws Exception {
        try (Server first = member("odd-1", "odd");
                Server second = member("odd-2", "odd");
                FilerClient two = client(second)) {
            awaitMembers(second, 1, 1);
            String longName = "/" + "n".repeat(EntryPath.MAX_NAME_BYTES);
            store(two, "/a" + longName.repeat(31) + "/" + "f".repeat(200), "deep");
            two.rename("/a", longName);
            cluster.calls(second)
                    .deleteEntry(DeleteEntryRequest.newBuilder()
                            .setDirectory("/")
                            .setName(longName.substring(1))
                            .setIsRecursive(true)
                            .build());
            assertThat(two.find(longName)).isEmpty();

            Entry link = Entry.newBuilder()
                    .setName("link")
                    .setHardLinkId(ByteString.copyFromUtf8("kelp.replica"))
                    .build();
            assertThat(cluster.calls(first)
                            .createEntry(CreateEntryRequest.newBuilder()
                                    .setDirectory("/")
                                    .setEntry(link)
                                    .build())
                            .getError())
                    .contains("reserved");
        }
    }

    @Test
    void filerWithUnrelatedMetadataIsRejectedAndKeepsIt() throws Exception {
        try (Server alone = member("unrelated", "elsewhere");
                FilerClient client = client(alone)) {
            store(client, "/mine", "kept");
        }
        try (Server owner = member("owner", "taken");
                FilerClient client = client(owner)) {
            store(client, "/theirs", "also kept");
            assertThatThrownBy(() -> member("unrelated", "taken"))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("separate metadata store");
        }
        try (Server alone = member("unrelated", "elsewhere");
                FilerClient client = client(alone)) {
            assertThat(read(client, "/mine")).isEqualTo("kept");
        }
    }

    @Test
    void deletedBucketLeavesNoVolumesAndCanBeRecreated() throws Exception {
        try (Server first = member("prune-1", "prune");
                Server second = member("prune-2", "prune");
                FilerClient one = client(first);
                FilerClient two = client(second)) {
            awaitMembers(second, 1, 1);
            store(one, "/buckets/doomed/a", "first");
            store(two, "/buckets/doomed/b", "second");
            assertThat(volumeFiles("doomed")).isNotEmpty();

            two.delete(DeleteEntryRequest.newBuilder()
                    .setDirectory("/buckets")
                    .setName("doomed")
                    .setIsRecursive(true)
                    .setIsDeleteData(true)
                    .build());

            Await.until(
                    "the volumes are deleted",
                    TIMEOUT,
                    () -> volumeFiles("doomed").isEmpty());
            store(two, "/buckets/doomed/a", "again");
            assertThat(read(one, "/buckets/doomed/a")).isEqualTo("again");
        }
    }

    @Test
    void cloneOfAStandaloneStoreIsRejectedWhileTheOriginalServes() throws Exception {
        try (Server original = member("original", "cloned");
                FilerClient client = client(original)) {
            store(client, "/file", "data");
        }
        Path source = directory.resolve("original");
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList())
                Files.copy(file, directory.resolve("clone").resolve(source.relativize(file)));
        }

        try (Server _ = member("original", "cloned")) {
            assertThatThrownBy(() -> member("clone", "cloned"))
                    .hasMessageContaining("another copy of this metadata store");
        }
    }

    private static List<String> volumeFiles(String collection) throws IOException {
        return RealDisk.create().list(directory.resolve("data")).stream()
                .filter(name -> name.startsWith(collection + "_"))
                .toList();
    }

    private static FilerGroupGrpc.FilerGroupBlockingStub group(ServerAddress filer) {
        return FilerGroupGrpc.newBlockingStub(cluster.channels().to(filer));
    }

    private static FilerGroupStatus status(Server filer) {
        return group(filer.address()).status(FilerGroupStatusRequest.getDefaultInstance());
    }

    private static void awaitMembers(Server filer, int voters, int learners) throws InterruptedException {
        Await.until(voters + " voters and " + learners + " learners", TIMEOUT, () -> {
            FilerGroupStatus status = status(filer);
            return status.getProblem().isEmpty()
                    && status.getMembersCount() == voters + learners
                    && status.getMembersList().stream()
                                    .filter(FilerGroupMember::getIsVoter)
                                    .count()
                            == voters;
        });
    }

    /** Tries to remove a filer. The request is rejected while that filer still appears to be alive. */
    private static boolean tryRemove(Server member, Server removed) {
        String leader = status(member).getLeader();
        if (leader.isEmpty()) return false;
        try {
            group(ServerAddress.parse(leader))
                    .remove(RemoveFilerRequest.newBuilder()
                            .setFiler(removed.address().http())
                            .build());
            return true;
        } catch (StatusRuntimeException e) {
            // An earlier attempt may have taken effect although it failed.
            return e.getStatus().getCode() == Status.Code.NOT_FOUND;
        }
    }

    private static Server member(String name, String group) throws IOException {
        return cluster.filer(name, config -> config.with(FilerConfig.GROUP, group));
    }

    private static FilerClient client(Server filer) {
        return FilerClient.connect(FilerClientOptions.of(filer.address()));
    }

    private static void store(FilerClient filer, String path, String text) throws IOException {
        filer.data().store(path, new ByteArrayInputStream(text.getBytes(UTF_8)), Entry.getDefaultInstance());
    }

    private static String read(FilerClient filer, String path) throws IOException {
        try (InputStream in = filer.data().open(filer.find(path).orElseThrow())) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
