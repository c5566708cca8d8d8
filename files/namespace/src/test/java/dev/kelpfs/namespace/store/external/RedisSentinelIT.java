package dev.kelpfs.namespace.store.external;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.database.RedisServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

@ExtendWith(TestDirectories.class)
class RedisSentinelIT {
    /** The primary dies, the sentinel promotes its replica, and the filer fails over automatically. */
    @Test
    void followsFailover(TestDirectory directory) throws Exception {
        try (RedisServer first = RedisServer.start(Files.createDirectory(directory.resolve("first")))) {
            HostAndPort address = HostAndPort.from(first.address());
            Path configuration = directory.resolve("sentinel.conf");
            Files.writeString(configuration, """
                    sentinel monitor names %s %d 1
                    sentinel down-after-milliseconds names 1000
                    sentinel failover-timeout names 5000
                    """.formatted(address.getHost(), address.getPort()));
            try (RedisServer second = RedisServer.start(
                            Files.createDirectory(directory.resolve("second")),
                            "--replicaof",
                            address.getHost(),
                            "" + address.getPort());
                    RedisServer sentinel = RedisServer.sentinel(configuration);
                    FilerStore store = Databases.choice(
                                    "redis2_sentinel", Map.of("addresses", sentinel.address(), "masterName", "names"))
                            .open()) {
                store.write(List.of(put("before")));
                try (Jedis redis = new Jedis(HostAndPort.from(second.address()))) {
                    Await.until("the write is replicated", Duration.ofSeconds(60), () -> redis.exists("/a/before"));
                }
                try (Jedis redis = new Jedis(HostAndPort.from(sentinel.address()))) {
                    Await.until(
                            "the sentinel has discovered the replica",
                            Duration.ofSeconds(60),
                            () -> redis.sentinelReplicas("names").size() == 1);
                }
                first.kill();
                Await.until("the store accepts writes again", Duration.ofSeconds(60), () -> {
                    store.write(List.of(put("after")));
                    return true;
                });
                assertThat(store.list("/a", "", false, 10))
                        .extracting(row -> row.name())
                        .containsExactly("after", "before");
                try (Jedis redis = new Jedis(HostAndPort.from(second.address()))) {
                    assertThat(redis.exists("/a/after")).isTrue();
                }
            }
        }
    }

    private static RowChange put(String name) {
        return new RowChange.Put("/a", name, name.getBytes(UTF_8), 0);
    }
}
