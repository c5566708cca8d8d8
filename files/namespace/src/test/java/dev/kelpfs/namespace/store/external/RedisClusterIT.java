package dev.kelpfs.namespace.store.external;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.database.FilerStoreContract;
import dev.kelpfs.testkit.database.RedisServer;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;

/** Tests a Redis cluster of three servers, each with a third of the slots. */
class RedisClusterIT extends FilerStoreContract {
    private static final int SLOTS = 16_384;
    private static final List<RedisServer> SERVERS = new ArrayList<>();
    private static TestDirectory directory;
    private static int prefixes;
    private final String prefix = "p" + ++prefixes + ":";

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        directory = TestDirectory.create("redis-cluster");
        for (int i = 0; i < 3; i++) {
            SERVERS.add(
                    RedisServer.start(Files.createDirectory(directory.resolve("" + i)), "--cluster-enabled", "yes"));
        }
        HostAndPort first = HostAndPort.from(SERVERS.getFirst().address());
        for (int i = 0; i < SERVERS.size(); i++) {
            try (Jedis redis = new Jedis(HostAndPort.from(SERVERS.get(i).address()))) {
                String from = "" + SLOTS * i / SERVERS.size();
                redis.sendCommand(Command.CLUSTER, "ADDSLOTSRANGE", from, "" + (SLOTS * (i + 1) / SERVERS.size() - 1));
                redis.sendCommand(Command.CLUSTER, "SET-CONFIG-EPOCH", "" + (i + 1));
                if (i > 0) redis.sendCommand(Command.CLUSTER, "MEET", first.getHost(), "" + first.getPort());
            }
        }
        awaitCluster();
    }

    private static void awaitCluster() throws InterruptedException {
        for (RedisServer server : SERVERS) {
            try (Jedis redis = new Jedis(HostAndPort.from(server.address()))) {
                Await.until(
                        "the cluster has formed",
                        Duration.ofSeconds(60),
                        () -> redis.clusterInfo().contains("cluster_state:ok")
                                && redis.clusterInfo().contains("cluster_known_nodes:3"));
            }
        }
    }

    @AfterAll
    static void stop() {
        SERVERS.forEach(RedisServer::close);
        SERVERS.clear();
        directory.close();
    }

    @Override
    protected FilerStore open() throws IOException {
        FilerStore store = Databases.choice(
                        "redis_cluster2", Map.of("addresses", SERVERS.get(1).address(), "keyPrefix", prefix))
                .open();
        assertThat(store.maxAtomicChanges())
                .as("the keys of one change span several servers")
                .isEqualTo(1);
        return store;
    }

    /** The restart breaks the store's pooled connections. */
    @Test
    void recoversAfterNodeRestart() throws Exception {
        List<RowChange> files = new ArrayList<>();
        for (int i = 0; i < 100; i++) files.add(new RowChange.Put("/restart", "f" + i, new byte[] {1}, 0));
        try (FilerStore store = open()) {
            store.write(files);
            SERVERS.getLast().killAndStart();
            awaitCluster();
            store.write(files);
            assertThat(store.list("/restart", "", false, 1000)).hasSize(100);
        }
    }
}
