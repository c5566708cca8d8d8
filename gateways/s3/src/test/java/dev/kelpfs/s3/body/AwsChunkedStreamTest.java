package dev.kelpfs.s3.body;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.s3.signature.ChunkSignatures;
import dev.kelpfs.s3.signature.Payload;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Uses the example from the AWS documentation ("Signature calculations for the Authorization header: transferring
 * payload in chunks").
 */
class AwsChunkedStreamTest {
    private static final byte[] KEY =
            HexFormat.of().parseHex("dbb893acc010964918f1fd433add87c70e8b0db6be30c1fbeafefa5ec6ba8378");
    private static final String SEED = "4f232c4386841ef735655705268965c44a0e4690baa4adea153f7db9fa80a0a9";
    private static final String FIRST =
            chunk("10000", "ad80c730a21e5b8d04586a2213dd63b9a0e99e0e2307b0ade35a65485a288648", "a".repeat(65_536));
    private static final String SECOND =
            chunk("400", "0055627c9e194cb4542bae2aa5492e3c1575bbb81b612b7d234b86a503ef5497", "a".repeat(1024));
    private static final String LAST =
            chunk("0", "b6c6ea8a5354eaf15b3cb7646744f4275b71ea724fed81ceb9323e279d449df9", "");

    private static String chunk(String length, String signature, String content) {
        return length + ";chunk-signature=" + signature + "\r\n" + content + "\r\n";
    }

    private static AwsChunkedStream open(String body, String seed, boolean hasTrailer) {
        ChunkSignatures signatures =
                new ChunkSignatures(KEY, "20130524T000000Z", "20130524/us-east-1/s3/aws4_request", seed);
        return new AwsChunkedStream(
                new ByteArrayInputStream(body.getBytes(StandardCharsets.ISO_8859_1)),
                new Payload.Chunked(Optional.of(signatures), hasTrailer));
    }

    private static byte[] read(String body) throws IOException {
        return open(body, SEED, false).readAllBytes();
    }

    @Test
    void readsSignedChunks() throws IOException {
        assertThat(new String(read(FIRST + SECOND + LAST), StandardCharsets.US_ASCII))
                .isEqualTo("a".repeat(66_560));
    }

    /** Uses the example with a trailing checksum ("... with trailing headers"). */
    @Test
    void verifiesTrailerSignature() throws IOException {
        String seed = "106e2a8a18243abcf37539882f36619c00e2dfc72633413f02d3b74544bfeb8e";
        String chunks = chunk(
                        "10000", "b474d8862b1487a5145d686f57f013e54db672cee1c953b3010fb58501ef5aa2", "a".repeat(65_536))
                + chunk("400", "1c1344b170168f8e65b41376b44b20fe354e373826ccbbe2c1d40a8cae51e5c7", "a".repeat(1024))
                + "0;chunk-signature=2ca2aba2005185cf7159c6277faf83795951dd77a3a99e6e65d5c9f85863f992\r\n";
        String checksum = "x-amz-checksum-crc32c:sOO8/Q==\r\n";
        String signature =
                "x-amz-trailer-signature:d81f82fc3505edab99d459891051a732e8730629a2e4a59689829ca17fe2e435\r\n";
        AwsChunkedStream body = open(chunks + checksum + signature + "\r\n", seed, true);
        assertThat(body.readAllBytes()).hasSize(66_560);
        assertThat(body.trailer()).containsExactly(entry("x-amz-checksum-crc32c", "sOO8/Q=="));

        AwsChunkedStream ofMinio = open(chunks + checksum.replace("\r", "") + "\r\n" + signature + "\r\n", seed, true);
        assertThat(ofMinio.readAllBytes()).hasSize(66_560);
        assertThat(ofMinio.trailer()).isEqualTo(body.trailer());

        for (String trailer : new String[] {
            "",
            checksum,
            signature,
            checksum.replace("sOO8", "sOO9") + signature,
            checksum + signature.replace("435", "436"),
            checksum + "x-amz-meta-a:b\r\n" + signature
        }) {
            assertThatThrownBy(() -> open(chunks + trailer + "\r\n", seed, true).readAllBytes())
                    .as(trailer)
                    .isInstanceOf(S3Exception.class);
        }
    }

    /** {@code mc cp --checksum} sends its checksum in this form. */
    @Test
    void unsignedTrailerAllowsExtraEmptyLine() throws IOException {
        for (String end :
                new String[] {"x-amz-checksum-crc32:NhCmhg==\n\r\n\r\n", "x-amz-checksum-crc32:NhCmhg==\r\n\r\n"}) {
            AwsChunkedStream body = new AwsChunkedStream(
                    new ByteArrayInputStream(("5\r\nhello\r\n0\r\n" + end).getBytes(StandardCharsets.ISO_8859_1)),
                    new Payload.Chunked(Optional.empty(), true));
            assertThat(body.readAllBytes()).hasSize(5);
            assertThat(body.trailer()).containsExactly(entry("x-amz-checksum-crc32", "NhCmhg=="));
        }
    }

    @Test
    void rejectsReorderedMissingOrCorruptChunks() {
        for (String body : new String[] {
            SECOND + FIRST + LAST,
            FIRST + LAST,
            FIRST + SECOND,
            FIRST + FIRST + SECOND + LAST,
            FIRST + SECOND.replace("aaaa", "aaab") + LAST,
            FIRST + SECOND + LAST + "x",
            FIRST + SECOND + LAST + LAST,
            FIRST + SECOND.substring(0, 200),
            FIRST.replace("10000;", "ffff;") + SECOND + LAST,
            "",
            "-1;chunk-signature=00\r\n",
            "x".repeat(10_000)
        }) {
            assertThatThrownBy(() -> read(body))
                    .as(body.substring(0, Math.min(40, body.length())))
                    .isInstanceOf(S3Exception.class);
        }
    }
}
