package dev.kelpfs.volume.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.Ttl;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the exact wire format of the compact replica write message. */
class ReplicaWriteMessageTest {
    private static final ReplicaWrite WRITE = new ReplicaWrite(
            "/3,01637037d6",
            List.of(ByteBuffer.wrap(new byte[] {1, 2}), ByteBuffer.wrap(new byte[] {3})),
            0x11223344,
            true,
            false,
            "\u00e9",
            "a/b",
            Map.of("N", "v"),
            1_700_000_000L,
            Ttl.parse("3d"),
            true,
            "t.o.k");

    @Test
    void wireFormatIsStable() {
        ByteBuf out = Unpooled.buffer();
        ReplicaWriteMessage.write(WRITE, out);
        assertThat(ByteBufUtil.hexDump(out))
                .isEqualTo("0000000d" + "2f332c30313633373033376436"
                        + "00000005" + "742e6f2e6b"
                        + "000000006553f100" + "00000303" + "01" + "01"
                        + "00000002" + "c3a9"
                        + "00000003" + "612f62"
                        + "00000001" + "00000001" + "4e" + "00000001" + "76"
                        + "11223344" + "010203");
        ReplicaWrite read = ReplicaWriteMessage.read(out);
        assertThat(read.data()).containsExactly(ByteBuffer.wrap(new byte[] {1, 2, 3}));
        assertThat(read).usingRecursiveComparison().ignoringFields("data").isEqualTo(WRITE);
    }

    @Test
    void rejectsTruncatedMessages() {
        ByteBuf whole = Unpooled.buffer();
        ReplicaWriteMessage.write(WRITE, whole);
        int head = whole.readableBytes() - 3;
        for (int bytes = 0; bytes < head; bytes++) {
            ByteBuf truncated = whole.slice(0, bytes);
            assertThatThrownBy(() -> ReplicaWriteMessage.read(truncated))
                    .as("%d bytes", bytes)
                    .isInstanceOf(IllegalArgumentException.class);
        }
        ByteBuf negative = Unpooled.buffer().writeInt(-5);
        assertThatThrownBy(() -> ReplicaWriteMessage.read(negative)).isInstanceOf(IllegalArgumentException.class);
    }
}
