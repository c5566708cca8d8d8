package dev.kelpfs.mount.tree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.mount.kernel.FileAttributes;
import org.junit.jupiter.api.Test;

class PackedNodeTest {
    private static final long TIME = 1_700_000_000_123_456_789L;
    private static final FileAttributes TYPICAL =
            new FileAttributes(Long.MAX_VALUE, 0100644, 1, 1000, 1000, 4097, 9, 0, TIME, TIME, TIME, true);
    private static final FileAttributes SMALLEST = new FileAttributes(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, false);
    private static final FileAttributes LARGEST = new FileAttributes(
            -1, -1, -1, -1, -1, Long.MAX_VALUE, Long.MIN_VALUE, -1, Long.MIN_VALUE, Long.MAX_VALUE, -1, true);

    @Test
    void roundTripsAllAttributes() {
        for (FileAttributes file : new FileAttributes[] {TYPICAL, SMALLEST, LARGEST}) {
            for (long stamp : new long[] {0, 1, 127, 128, Long.MAX_VALUE, -1}) {
                byte[] packed = PackedNode.of("größe".getBytes(UTF_8), file, stamp);
                assertThat(PackedNode.attributes(packed)).isEqualTo(file);
                assertThat(PackedNode.stamp(packed)).isEqualTo(stamp);
                assertThat(PackedNode.nameText(packed)).isEqualTo("größe");
                byte[] renamed = PackedNode.renamed(packed, "a".getBytes(UTF_8));
                assertThat(PackedNode.attributes(renamed)).isEqualTo(file);
                assertThat(PackedNode.nameText(renamed)).isEqualTo("a");
            }
        }
    }

    @Test
    void typicalNodeIsCompact() {
        assertThat(PackedNode.of("file12345".getBytes(UTF_8), TYPICAL, 0)).hasSizeLessThan(48);
    }
}
