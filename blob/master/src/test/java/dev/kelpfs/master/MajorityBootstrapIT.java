package dev.kelpfs.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.kelp.FoundingEndorsement;
import dev.kelpfs.wire.kelp.Introduction;
import dev.kelpfs.wire.kelp.MastersGrpc;
import dev.kelpfs.wire.kelp.RaftMember;
import dev.kelpfs.wire.kelp.WatchLeaderRequest;
import dev.kelpfs.wire.master.RaftListClusterServersRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests two of three masters creating the cluster with {@code -raftBootstrap}, and the third joining later. */
@ExtendWith(TestDirectories.class)
class MajorityBootstrapIT {
    @Test
    void twoOfThreeRequireBootstrapOption(TestDirectory directory) throws Exception {
        try (ThreeMasters masters = new ThreeMasters(directory)) {
            masters.start(0, 0);
            masters.start(1, 0);
            for (int i = 0; i < 2; i++) {
                awaitStatus(
                        masters,
                        i,
                        "missing [" + masters.address(2).http() + "]. A majority is up (2 of 3)",
                        "restart one of the running masters with -raftBootstrap");
            }
            await(
                    masters,
                    0,
                    "/dir/assign",
                    "-raftBootstrap",
                    masters.address(2).http());
            assertThat(masters.stateOf(0, 0).resolve("endorsement")).doesNotExist();

            masters.stop(1);
            masters.setBootstrap(1, true);
            masters.start(1, 0);
            int leader = masters.leader();
            assertThat(members(masters, leader)).isEqualTo(2);
            String cluster = masters.clusterId(leader);
            assertThat(cluster).isNotEmpty();

            masters.start(2, 0);
            Await.until(
                    "the third master is a member", ThreeMasters.LIMIT, () -> members(masters, masters.leader()) == 3);

            // Restart with the option still set.
            masters.stop(1);
            masters.leader();
            masters.start(1, 0);
            for (int i = 0; i < 3; i++) {
                int index = i;
                Await.until(
                        "the master is ready",
                        ThreeMasters.LIMIT,
                        () -> masters.get(index, "/readyz").statusCode() == 200
                                && !masters.get(index, "/cluster/status").body().contains("WaitsFor"));
                assertThat(masters.clusterId(i)).isEqualTo(cluster);
                assertThat(masters.stateOf(i, 0).resolve("endorsement")).doesNotExist();
            }
            assertThat(members(masters, masters.leader())).isEqualTo(3);
        }
    }

    @Test
    void endorsesOnlyOneFounder(TestDirectory directory) throws Exception {
        try (ThreeMasters masters = new ThreeMasters(directory)) {
            masters.setBootstrap(1, true);
            masters.start(1, 0);
            awaitStatus(
                    masters,
                    1,
                    "with -raftBootstrap, a new cluster is created once a majority of -peers (2 of 3) responds");
            // Simulate a founder that receives an endorsement and never responds again.
            Introduction founder = introduction(masters, 0, new UUID(1, 1));
            assertThat(introduce(masters, 1, founder).getEndorsement()).isEqualTo(founder.getEndorsement());
            Introduction rival = introduction(masters, 2, new UUID(2, 2));
            assertThat(introduce(masters, 1, rival).getEndorsement()).isEqualTo(founder.getEndorsement());

            masters.stop(1);
            Path endorsement = masters.stateOf(1, 0).resolve("endorsement");
            byte[] persisted = Files.readAllBytes(endorsement);
            assertThatThrownBy(() -> masters.start(1, 0, new int[0]))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("has endorsed " + masters.address(0).http());
            masters.start(1, 0);
            masters.setBootstrap(2, true);
            masters.start(2, 0);
            for (int i = 1; i < 3; i++) {
                awaitStatus(
                        masters,
                        i,
                        "remove m" + masters.address(1).httpPort() + "/kelp/endorsement",
                        masters.address(0).http());
            }
            assertThat(introduce(masters, 1, rival).getEndorsement()).isEqualTo(founder.getEndorsement());
            assertThat(Files.readAllBytes(endorsement)).isEqualTo(persisted);

            // The operator declares the founder lost.
            masters.stop(1);
            Files.delete(endorsement);
            masters.start(1, 0);
            assertThat(members(masters, masters.leader())).isEqualTo(2);
        }
    }

    /** Two masters have lost their directories while the third, which still has the cluster state, is down. */
    @Test
    void volumeServerFromExistingClusterBlocksMajorityBootstrap(TestDirectory directory) throws Exception {
        try (ThreeMasters masters = new ThreeMasters(directory)) {
            masters.setBootstrap(1, true);
            masters.start(1, 0);
            WatchLeaderRequest watchRequest =
                    WatchLeaderRequest.newBuilder().setClusterId("the-old-one").build();
            assertThat(MastersGrpc.newBlockingStub(masters.channel(1))
                            .watchLeader(watchRequest)
                            .next()
                            .getClusterId())
                    .isEmpty();
            masters.start(0, 0);
            awaitStatus(masters, 1, "A majority is up (2 of 3)");
            awaitStatus(masters, 1, "a volume server belongs to cluster the-old-one");
            assertThat(masters.stateOf(1, 0).resolve("endorsement")).doesNotExist();
            // Once all masters respond, it is certain that none of them has a cluster.
            masters.start(2, 0);
            assertThat(members(masters, masters.leader())).isEqualTo(3);
        }
    }

    private static Introduction introduction(ThreeMasters masters, int index, UUID group) {
        RaftMember self = RaftMember.newBuilder()
                .setAddress(masters.address(index).withBothPorts())
                .setIncarnation("gone")
                .build();
        List<String> peers = List.of(
                masters.address(0).withBothPorts(),
                masters.address(1).withBothPorts(),
                masters.address(2).withBothPorts());
        return Introduction.newBuilder()
                .setSelf(self)
                .addAllPeers(peers)
                .setEndorsement(FoundingEndorsement.newBuilder()
                        .setVersion(1)
                        .setFounder(self)
                        .setGroupId(group.toString()))
                .build();
    }

    private static Introduction introduce(ThreeMasters masters, int index, Introduction founder) {
        return MastersGrpc.newBlockingStub(masters.channel(index)).introduce(founder);
    }

    private static void awaitStatus(ThreeMasters masters, int index, String... texts) throws InterruptedException {
        await(masters, index, "/cluster/status", texts);
    }

    /** Waits until a single response contains all texts, because a slow master may briefly be listed as missing. */
    private static void await(ThreeMasters masters, int index, String target, String... texts)
            throws InterruptedException {
        Await.until("master " + index + " reports: " + String.join(", ", texts), ThreeMasters.LIMIT, () -> {
            String body = masters.get(index, target).body();
            return Stream.of(texts).allMatch(body::contains);
        });
    }

    private static int members(ThreeMasters masters, int index) {
        return masters.grpc(index)
                .raftListClusterServers(RaftListClusterServersRequest.getDefaultInstance())
                .getClusterServersCount();
    }
}
