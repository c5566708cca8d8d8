package dev.kelpfs.s3.body;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ChecksumAlgorithmTest {
    /** Uses the check values from the CRC catalog and the SHA standards. */
    @ParameterizedTest
    @CsvSource({
        "CRC32, cbf43926",
        "CRC32C, e3069283",
        "CRC64NVME, ae8b14860a799888",
        "SHA1, f7c3bc1d808e04732adf679965ccc34ca7ae3441",
        "SHA256, 15e2b0d3c33891ebb0f1ef609ec419420c20e320ce94c65fbc8c3312448eb225"
    })
    void matchesStandardCheckValues(ChecksumAlgorithm algorithm, String expected) {
        assertThat(HexFormat.of().formatHex(sum(algorithm, "123456789".getBytes(StandardCharsets.US_ASCII), 0, 9)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @EnumSource(names = {"CRC32", "CRC32C", "CRC64NVME"})
    void combinesPartChecksumsIntoFullChecksum(ChecksumAlgorithm algorithm) {
        byte[] content = new byte[100_003];
        new Random(1).nextBytes(content);
        PartChecksums parts = new PartChecksums(algorithm, false);
        int[] ends = {0, 1, 1, 65_536, 70_001, content.length};
        for (int i = 1; i < ends.length; i++) {
            int length = ends[i] - ends[i - 1];
            String value = Base64.getEncoder().encodeToString(sum(algorithm, content, ends[i - 1], length));
            parts.add(new ObjectChecksum(algorithm, value, false), length);
        }
        String whole = Base64.getEncoder().encodeToString(sum(algorithm, content, 0, content.length));
        assertThat(parts.result()).isEqualTo(new ObjectChecksum(algorithm, whole, false));
    }

    @Test
    void compositeChecksumHashesPartChecksums() {
        PartChecksums parts = new PartChecksums(ChecksumAlgorithm.CRC32, true);
        parts.add(new ObjectChecksum(ChecksumAlgorithm.CRC32, "y/Q5Jg==", false), 9);

        byte[] inner = HexFormat.of().parseHex("cbf43926");
        String expected =
                Base64.getEncoder().encodeToString(sum(ChecksumAlgorithm.CRC32, inner, 0, inner.length)) + "-1";
        assertThat(parts.result()).isEqualTo(new ObjectChecksum(ChecksumAlgorithm.CRC32, expected, true));
    }

    private static byte[] sum(ChecksumAlgorithm algorithm, byte[] content, int offset, int length) {
        ChecksumAlgorithm.Sum sum = algorithm.start();
        sum.update(content, offset, length);
        return sum.value();
    }
}
