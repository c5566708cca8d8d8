package dev.kelpfs.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ServerAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.junit.jupiter.api.Test;

class RaftPropertiesTest {
    /** The library monitors process pauses, and by default closes its server after a one-minute pause. */
    @Test
    void survivesDayLongSuspend() {
        MemberId self = new MemberId(new ServerAddress("a", 9333, 19333), "1");
        var properties = RaftProperties.of(
                new RaftSettings(
                        Path.of("raft"), self, new UUID(1, 1), List.of(self), RaftSettings.ElectionTimeout.DEFAULT),
                RaftProperties.MASTERS);
        assertThat(RaftServerConfigKeys.closeThreshold(properties).toLong(TimeUnit.DAYS))
                .isGreaterThan(1);
    }
}
