package dev.kelpfs.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.RaftAddServerRequest;
import dev.kelpfs.wire.master.RaftListClusterServersRequest;
import dev.kelpfs.wire.master.RaftRemoveServerRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests a master that an operator removed from the cluster, but that keeps running and is still listed in every
 * master's {@code -peers}.
 */
@ExtendWith(TestDirectories.class)
class RemovedMasterIT {
    @Test
    void removedMasterRejoinsOnlyWhenAdded(TestDirectory directory) throws Exception {
        try (ThreeMasters masters = new ThreeMasters(directory)) {
            for (int i = 0; i < 3; i++) masters.start(i, 0);
            int leader = masters.leader();
            int removed = (leader + 1) % 3;
            String name = masters.address(removed).http();
            RaftRemoveServerRequest removal =
                    RaftRemoveServerRequest.newBuilder().setId(name).build();
            masters.grpc(leader).raftRemoveServer(removal);
            awaitReportsRemoval(masters, removed, leader);
            assertThatThrownBy(() -> masters.grpc(leader).raftRemoveServer(removal))
                    .isInstanceOf(StatusRuntimeException.class)
                    .hasMessageContaining("is not a member");

            HttpResponse<String> rejected = masters.get(removed, "/dir/assign");
            assertThat(rejected.statusCode()).isEqualTo(503);
            assertThat(rejected.body())
                    .contains("no longer a member", "cluster.raft.add -id=" + name)
                    .doesNotContain("try again");
            assertThatThrownBy(() -> masters.grpc(removed)
                            .assign(AssignRequest.newBuilder().setCount(1).build()))
                    .isInstanceOfSatisfying(
                            StatusRuntimeException.class,
                            failed -> assertThat(failed.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE))
                    .hasMessageContaining("raft.Server: Not current leader")
                    .hasMessageContaining("no longer a member");

            // Neither a restart, an empty directory nor a new leader re-adds it.
            masters.stop(removed);
            masters.start(removed, 0);
            awaitReportsRemoval(masters, removed, leader);
            masters.stop(removed);
            masters.start(removed, 1);
            awaitReportsRemoval(masters, removed, leader);
            masters.stop(leader);
            masters.start(leader, 0);
            int next = masters.leader();
            awaitReportsRemoval(masters, removed, next);
            assertThat(members(masters, next)).isEqualTo(2);

            masters.grpc(next)
                    .raftAddServer(RaftAddServerRequest.newBuilder().setId(name).build());
            assertThat(members(masters, next)).isEqualTo(3);
            Await.until(
                    "the master is ready again",
                    ThreeMasters.LIMIT,
                    () -> masters.get(removed, "/readyz").statusCode() == 200
                            && !masters.get(removed, "/cluster/status").body().contains("WaitsFor"));
        }
    }

    private static void awaitReportsRemoval(ThreeMasters masters, int removed, int leader) throws Exception {
        Await.until("the master reports its removal, the leader and the command to rejoin", ThreeMasters.LIMIT, () -> {
            String status = masters.get(removed, "/cluster/status").body();
            return status.contains("no longer a member")
                    && status.contains("and leader " + masters.address(leader).http())
                    && status.contains(
                            "cluster.raft.add -id=" + masters.address(removed).http());
        });
        assertThat(masters.get(removed, "/readyz").statusCode()).isEqualTo(503);
    }

    private static int members(ThreeMasters masters, int index) {
        return masters.grpc(index)
                .raftListClusterServers(RaftListClusterServersRequest.getDefaultInstance())
                .getClusterServersCount();
    }
}
