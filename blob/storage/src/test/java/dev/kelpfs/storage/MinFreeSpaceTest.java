package dev.kelpfs.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.disk.DiskSpace;
import org.junit.jupiter.api.Test;

class MinFreeSpaceTest {
    @Test
    void isViolatedBelowMinimum() {
        MinFreeSpace tenth = new MinFreeSpace(10, 0);
        assertThat(tenth.isViolatedBy(new DiskSpace(1000, 100))).isFalse();
        assertThat(tenth.isViolatedBy(new DiskSpace(1000, 99))).isTrue();
        MinFreeSpace bytes = new MinFreeSpace(0, 200);
        assertThat(bytes.isViolatedBy(new DiskSpace(1000, 200))).isFalse();
        assertThat(bytes.isViolatedBy(new DiskSpace(1000, 199))).isTrue();
        assertThat(new MinFreeSpace(0, 0).isViolatedBy(new DiskSpace(1000, 0)))
                .as("no free space is required")
                .isFalse();
    }

    @Test
    void recoversAtTenPercentAboveMinimum() {
        assertThat(new MinFreeSpace(10, 0).recoveryThresholdBytes(1000)).isEqualTo(110);
        assertThat(new MinFreeSpace(0, 200).recoveryThresholdBytes(1000)).isEqualTo(220);
        assertThat(new MinFreeSpace(98, 0).recoveryThresholdBytes(1000))
                .as("threshold is reachable")
                .isEqualTo(990);
        assertThat(new MinFreeSpace(0, 2000).recoveryThresholdBytes(1000))
                .as("never")
                .isEqualTo(2000);
        assertThat(new MinFreeSpace(0, 0).recoveryThresholdBytes(1000)).isZero();
    }

    @Test
    void acceptsPercentageOrSize() {
        for (double percent : new double[] {-1, 101, Double.NaN}) {
            assertThatThrownBy(() -> new MinFreeSpace(percent, 0)).isInstanceOf(IllegalArgumentException.class);
        }
        assertThatThrownBy(() -> new MinFreeSpace(0, -1)).isInstanceOf(IllegalArgumentException.class);
        assertThat(new MinFreeSpace(5, 0)).hasToString("5.0 %");
        assertThat(new MinFreeSpace(1, 300)).hasToString("300 bytes");
    }
}
