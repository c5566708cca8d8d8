package dev.kelpfs.storage.ec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ShardRatio;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ReedSolomonTest {
    /** Multiplies two field elements bit by bit, following the definition. */
    private static int multiply(int one, int other) {
        int product = 0;
        for (int factor = one, left = other; left != 0; left >>= 1) {
            if ((left & 1) != 0) product ^= factor;
            factor <<= 1;
            if (factor > 0xff) factor ^= 0x11d;
        }
        return product;
    }

    private static byte[][] bytes(String... hex) {
        return Arrays.stream(hex).map(HexFormat.of()::parseHex).toArray(byte[][]::new);
    }

    private static byte[][] encode(ShardRatio ratio, byte[][] data) {
        byte[][] parity = new byte[ratio.parity()][data[0].length];
        ReedSolomon.of(ratio).encode(data, parity, data[0].length);
        return parity;
    }

    /** Combines three byte positions of the published test vectors. */
    @Test
    void parityMatchesTestVectors() {
        byte[][] data = bytes(
                "0001ff", "010100", "020100", "030100", "040100", "050100", "060100", "070100", "080100", "090100");
        assertThat(encode(ShardRatio.DEFAULT, data)).isDeepEqualTo(bytes("0a019d", "0b0111", "0c01d3", "0d0120"));
        assertThat(encode(new ShardRatio(5, 5), bytes("0001", "0405", "0203", "0607", "0809")))
                .isDeepEqualTo(bytes("0c0d", "0a0b", "0e0f", "5a5b", "5e5f"));
    }

    @Test
    void parityMatchesMatrixProduct() {
        int[][] factors = {
            {0x81, 0x96, 0xaf, 0xb8, 0xd2, 0xc4, 0xfe, 0xe8, 0x03, 0x02},
            {0x96, 0x81, 0xb8, 0xaf, 0xc4, 0xd2, 0xe8, 0xfe, 0x02, 0x03},
            {0xbf, 0xd6, 0x62, 0x0a, 0x06, 0x6f, 0xdf, 0xb7, 0x05, 0x04},
            {0xd6, 0xbf, 0x0a, 0x62, 0x6f, 0x06, 0xb7, 0xdf, 0x04, 0x05}
        };
        SplittableRandom random = new SplittableRandom(11);
        // Lengths around the points where the fast loop falls back to the slow one.
        for (int length : new int[] {1, 7, 8, 31, 32, 33, 2047, 2048, 2049, 5000}) {
            byte[][] data = new byte[10][length];
            for (byte[] shard : data) random.nextBytes(shard);
            byte[][] parity = encode(ShardRatio.DEFAULT, data);
            for (int row = 0; row < factors.length; row++) {
                for (int i = 0; i < length; i++) {
                    int sum = 0;
                    for (int column = 0; column < data.length; column++)
                        sum ^= multiply(factors[row][column], data[column][i] & 0xff);
                    assertThat(parity[row][i] & 0xff)
                            .as("length %d, row %d, position %d", length, row, i)
                            .isEqualTo(sum);
                }
            }
        }
    }

    /** Covers all 1471 ways to lose up to four of fourteen shards. */
    @Test
    void anyTenShardsRebuildTheRest() {
        int length = 40;
        byte[][] all = new byte[14][];
        byte[][] data = new byte[10][length];
        SplittableRandom random = new SplittableRandom(12);
        for (byte[] shard : data) random.nextBytes(shard);
        System.arraycopy(data, 0, all, 0, 10);
        System.arraycopy(encode(ShardRatio.DEFAULT, data), 0, all, 10, 4);
        int ways = 0;
        for (int lost = 1; lost < 1 << 14; lost++) {
            if (Integer.bitCount(lost) > 4) continue;
            ways++;
            int from = 0;
            for (int number : Arrays.copyOf(ShardBits.numbers(~lost & 0x3fff), 10)) from |= 1 << number;
            byte[][] given = select(all, from);
            byte[][] rebuilt = new byte[Integer.bitCount(lost)][length];
            ReedSolomon.of(ShardRatio.DEFAULT).compute(from, given, lost, rebuilt, length);
            assertThat(rebuilt).as("lost %s", Integer.toBinaryString(lost)).isDeepEqualTo(select(all, lost));
        }
        assertThat(ways).isEqualTo(14 + 91 + 364 + 1001);
    }

    private static byte[][] select(byte[][] all, int bits) {
        return Arrays.stream(ShardBits.numbers(bits))
                .mapToObj(number -> all[number])
                .toArray(byte[][]::new);
    }
}
