package dev.kelpfs.sync.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class ConflictRuleTest {
    @Test
    void bothClustersPickSameWinner() {
        for (long time = 1; time <= 3; time++) {
            for (long other = 1; other <= 3; other++) {
                boolean here = LocalChanges.wins(time, 7, other, 9);
                boolean there = LocalChanges.wins(other, 9, time, 7);
                assertThat(here).as("%d vs. %d", time, other).isNotEqualTo(there);
                if (time != other) assertThat(here).isEqualTo(time > other);
            }
        }
    }

    /** SeaweedFS tools must be able to resume from the same offset. */
    @Test
    void offsetKeyMatchesSeaweed() {
        assertThat(ClusterSync.offsetKey("/", 0x01020304))
                .isEqualTo(ByteString.copyFromUtf8("sync.\u0001\u0002\u0003\u0004"));
        assertThat(ClusterSync.offsetKey("/buckets/x", 1))
                .isEqualTo(ByteString.copyFromUtf8("sync./buckets/x\0\0\0\u0001"));
    }
}
