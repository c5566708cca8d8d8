package dev.kelpfs.mount.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Tests the wire format of {@code linux/fuse.h} on a little-endian machine, as used by kernel 6.18. */
class CodecTest {
    private static final String HEADER = "00000000" + "01000000" + "0700000000000000" + "0200000000000000" + "e8030000"
            + "64000000" + "39050000" + "00000000";
    private static final FileAttributes FILE = new FileAttributes(
            0x1122334455667788L, 0100644, 1, 1000, 100, 4097, 9, 0, 1_000_000_002L, -1, 5_000_000_000L, true);

    private static FuseRequest request(String body) {
        return new FuseRequest(ByteBuffer.wrap(HexFormat.of().parseHex(HEADER + body)));
    }

    private static String hex(ByteBuffer message, int from, int to) {
        byte[] bytes = new byte[to - from];
        message.get(from, bytes);
        return HexFormat.of().formatHex(bytes);
    }

    @Test
    void decodesCallerAndFile() throws Exception {
        FuseRequest lookup = request("6b61666665c3a900" + "78");
        assertThat(lookup.operation()).isEqualTo(Operation.LOOKUP);
        assertThat(lookup.unique()).isEqualTo(7);
        assertThat(lookup.node()).isEqualTo(2);
        assertThat(lookup.uid()).isEqualTo(1000);
        assertThat(lookup.gid()).isEqualTo(100);
        assertThat(lookup.pid()).isEqualTo(1337);
        assertThat(lookup.textAt(0)).isEqualTo("kaffe\u00e9");
        assertThat(lookup.endOfText(0)).isEqualTo(8);
    }

    /**
     * See {@code FUSE_ATOMIC_O_TRUNC}. With that flag, opening a running executable with O_TRUNC would truncate it
     * before the open is rejected.
     */
    @Test
    void doesNotEnableAtomicTruncate() {
        ByteBuffer message = ByteBuffer.allocate(128);
        FuseRequest first = request("07000000" + "2d000000" + "00000200" + "ffffffff" + "80000000");
        Handshake.respond(first, new FuseResponse(message));
        assertThat(hex(message, 16, 24)).isEqualTo("0700000026000000");
        assertThat(message.getInt(28) & 1 << 3).isZero();
        assertThat(Handshake.canResume(first)).isTrue();
    }

    @Test
    void rejectsNonUtf8Name() {
        assertThatThrownBy(() -> request("7aff00").textAt(0))
                .isInstanceOfSatisfying(
                        ErrnoException.class,
                        rejected -> assertThat(rejected.errno()).isEqualTo(84));
    }

    @Test
    void decodesOnlyRequestedAttributes() {
        // Set the mode, the size and the modification time (to now).
        String valid = "09010000" + "00000000" + "0000000000000000" + "0a00000000000000" + "00".repeat(8);
        String times = "00".repeat(24) + "00".repeat(12);
        String owner = "00000000" + "01000000" + "02000000" + "00000000";
        SetAttributes update = SetAttributes.of(request(valid + times + "ed890000" + owner), 77);
        assertThat(update.mode()).hasValue(04755);
        assertThat(update.size()).hasValue(10);
        assertThat(update.modifiedNs()).hasValue(77);
        assertThat(update.uid()).isEmpty();
        assertThat(update.accessedNs()).isEmpty();
        assertThat(update.losesPrivileges()).isFalse();
    }

    @Test
    void entryIs128Bytes() {
        ByteBuffer message = ByteBuffer.allocate(200);
        int length = new FuseResponse(message)
                .putEntry(3, FILE, 1_500_000_000L, 1_500_000_000L)
                .complete(7, 0);
        assertThat(length).isEqualTo(144);
        assertThat(hex(message, 0, 16)).isEqualTo("90000000" + "00000000" + "0700000000000000");
        assertThat(hex(message, 16, 56))
                .isEqualTo("0300000000000000" + "0100000000000000" + "0100000000000000" + "0100000000000000"
                        + "0065cd1d" + "0065cd1d");
        assertThat(hex(message, 56, 144))
                .isEqualTo("8877665544332211" + "0110000000000000" + "0900000000000000"
                        + "0100000000000000" + "ffffffffffffffff" + "0500000000000000" + "02000000" + "ffc99a3b"
                        + "00000000"
                        + "a4810000" + "01000000" + "e8030000" + "64000000" + "00000000" + "00100000" + "00000000");
    }

    @Test
    void errorHasNoBody() {
        ByteBuffer message = ByteBuffer.allocate(200);
        assertThat(new FuseResponse(message).putLong(5).complete(9, Errno.ENOENT))
                .isEqualTo(16);
        assertThat(hex(message, 0, 16)).isEqualTo("10000000" + "feffffff" + "0900000000000000");
    }

    @Test
    void padsDirentsAndStopsWhenFull() {
        ByteBuffer message = ByteBuffer.allocate(200);
        FuseResponse response = new FuseResponse(message);
        assertThat(response.putName(new byte[] {'a', 'b'}, 3, FILE, 40, false, 0, 0, 0))
                .isTrue();
        assertThat(response.putName(new byte[] {'c'}, 4, FILE, 40, false, 0, 0, 0))
                .isFalse();
        assertThat(response.complete(7, 0)).isEqualTo(48);
        assertThat(hex(message, 16, 48))
                .isEqualTo("8877665544332211" + "0300000000000000" + "02000000" + "08000000" + "6162" + "000000000000");
    }

    /** The kernel receives the header and all parts as one message. */
    @Test
    void externalBuffersCountTowardLengthAndAreReleasedOnce() {
        ByteBuffer message = ByteBuffer.allocate(24);
        int[] released = {0};
        FuseResponse response = new FuseResponse(message, new ResponseBuffers(1 << 20));
        response.putInPlace(ByteBuffer.allocate(100), () -> released[0]++);
        response.reserve(8).putLong(5);
        assertThat(response.complete(7, 0)).isEqualTo(16);
        assertThat(hex(message, 0, 16)).isEqualTo("7c000000" + "00000000" + "0700000000000000");
        assertThat(response.parts()).extracting(MemorySegment::byteSize).containsExactly(100L, 8L);
        assertThat(response.complete(7, Errno.EIO)).isEqualTo(16);
        assertThat(response.parts()).isEmpty();
        response.release();
        assertThat(released).containsExactly(1);
    }
}
