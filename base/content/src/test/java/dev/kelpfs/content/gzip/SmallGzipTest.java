package dev.kelpfs.content.gzip;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SmallGzipTest {
    private static byte[] text(int bytes) {
        return "one line and another, 1234567890\n"
                .repeat(bytes / 33 + 1)
                .substring(0, bytes)
                .getBytes(StandardCharsets.US_ASCII);
    }

    private static Optional<byte[]> inflated(byte[] packed) {
        Optional<ByteBuf> plain = SmallGzip.inflate(Unpooled.wrappedBuffer(packed), UnpooledByteBufAllocator.DEFAULT);
        return plain.map(found -> {
            byte[] bytes = new byte[found.readableBytes()];
            found.readBytes(bytes).release();
            return bytes;
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 1024, 5000, SmallGzip.MAX_BYTES})
    void outputIsValidGzip(int bytes) throws IOException {
        byte[] content = text(bytes);
        ByteBuffer begin = ByteBuffer.wrap(content, 0, 40);
        ByteBuffer rest = ByteBuffer.wrap(content, 40, bytes - 40).slice();
        // Run twice to cover compressor reuse.
        for (int i = 0; i < 2; i++) {
            ByteBuffer packed = SmallGzip.compress(List.of(begin, rest)).orElseThrow();
            byte[] copy = new byte[packed.remaining()];
            packed.get(copy);
            assertThat(new GZIPInputStream(new ByteArrayInputStream(copy)).readAllBytes())
                    .isEqualTo(content);
            assertThat(inflated(copy)).hasValue(content);
        }
        assertThat(begin.remaining()).isEqualTo(40);
    }

    @Test
    void skipsIncompressibleData() {
        byte[] noise = new byte[4096];
        new Random(1).nextBytes(noise);
        assertThat(SmallGzip.compress(List.of(ByteBuffer.wrap(noise)))).isEmpty();
        assertThat(SmallGzip.compress(List.of(ByteBuffer.wrap(text(4096))))).isPresent();
    }

    @Test
    void skipsCorruptOrUnusualInput() throws IOException {
        byte[] packed = gzip(text(3000));
        assertThat(inflated(packed)).hasValue(text(3000));
        byte[] flipped = packed.clone();
        flipped[packed.length / 2] ^= 1;
        assertThat(inflated(flipped)).isEmpty();
        assertThat(inflated(Arrays.copyOf(packed, packed.length - 1))).isEmpty();
        byte[] twice = Arrays.copyOf(packed, 2 * packed.length);
        System.arraycopy(packed, 0, twice, packed.length, packed.length);
        assertThat(inflated(twice)).as("two members").isEmpty();
        assertThat(inflated(gzip(text(100_000)))).as("a large file").isEmpty();
        assertThat(inflated(text(500))).isEmpty();
    }

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(content);
        }
        return packed.toByteArray();
    }
}
