package dev.kelpfs.master;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.wire.master.AssignRequest;
import io.grpc.Status;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests how the master handles a server that a client failed to write to. */
@ExtendWith(TestDirectories.class)
class FailedWriteIT {
    @Test
    void connectionRefusedMarksServerDownUntilReconnect() throws Exception {
        try (MasterHarness harness = new MasterHarness();
                PortPair unused = PortPair.reserve()) {
            FakeVolumeServer gone = harness.connected("gone", "r1", 100);
            harness.grpc().assign(AssignRequest.getDefaultInstance());
            harness.connected("other", "r1", 100);
            gone.reportGrpcPort(unused.grpc());
            gone.join(harness.address());
            gone.ends.clear();

            harness.reportFailedWrite(gone.url());
            Status end = gone.ends.poll(60, TimeUnit.SECONDS);
            assertThat(end).as("the heartbeat stream was closed").isNotNull();
            assertThat(end.getDescription()).contains("refuses connections");
            Await.until(
                    "its volumes are unavailable",
                    Await.MAX_TIMEOUT,
                    () -> harness.get("/dir/lookup?volumeId=1").statusCode() == 503);
            assertThat(harness.get("/dir/lookup?volumeId=1").body())
                    .as("the location is still known")
                    .contains("is only on disconnected servers (gone)");
            gone.join(harness.address());
            assertThat(harness.get("/dir/lookup?volumeId=1").body()).contains(gone.url());
        }
    }

    @Test
    void serverStaysUpIfPingSucceedsOrTimesOut() throws Exception {
        try (MasterHarness harness = new MasterHarness()) {
            FakeVolumeServer healthy = harness.connected("well", "r1", 100);
            FakeVolumeServer hangs = harness.connected("hangs", "r1", 100);
            hangs.ignoresPings = true;
            hangs.ends.clear();
            harness.reportFailedWrite("10.0.0.9:8080");
            harness.reportFailedWrite("nonsense");
            Await.until("both servers are pinged, the hung one repeatedly", Await.MAX_TIMEOUT, () -> {
                harness.reportFailedWrite(healthy.url());
                harness.reportFailedWrite(hangs.url());
                return healthy.pings.get() > 1 && hangs.pings.get() > 2;
            });
            assertThat(harness.get("/dir/status").body()).contains(healthy.url(), hangs.url());
            assertThat(hangs.ends).as("its stream stays open").isEmpty();
        }
    }

    @Test
    void followerForwardsReports(TestDirectory directory) throws Exception {
        try (ThreeMasters masters = new ThreeMasters(directory);
                FakeVolumeServer server = new FakeVolumeServer(masters.rpc, "v1", "dc1", "r1", 20)) {
            for (int i = 0; i < 3; i++) masters.start(i, 0);
            int leader = masters.connectToLeader(server);
            int before = server.pings.get();
            Await.until("a report to a follower makes the leader ping the server", Await.MAX_TIMEOUT, () -> {
                masters.reportFailedWrite((masters.leader() + 1) % 3, server.url(), false);
                return server.pings.get() > before;
            });
            int again = server.pings.get();
            Await.until("the leader acts on a forwarded report", Await.MAX_TIMEOUT, () -> {
                masters.reportFailedWrite(masters.leader(), server.url(), true);
                return server.pings.get() > again;
            });
            assertThat(masters.get(leader, "/dir/status").body())
                    .as("a server that responds stays up")
                    .contains(server.url());
        }
    }
}
