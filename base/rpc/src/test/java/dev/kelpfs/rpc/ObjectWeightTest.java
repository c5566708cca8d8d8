package dev.kelpfs.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.wire.master.LookupVolumeRequest;
import dev.kelpfs.wire.master.VolumeListResponse;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class ObjectWeightTest {
    private static final int TEXT = 48;

    private static long weigh(byte... message) {
        HeapSizeEstimator weight = new HeapSizeEstimator(LookupVolumeRequest.getDescriptor());
        // Feed it in two pieces, as it may arrive from the network.
        weight.read(message, 0, message.length / 2);
        weight.read(message, message.length / 2, message.length - message.length / 2);
        return weight.bytes();
    }

    @Test
    void countsEachRepeatedElement() {
        long empty = weigh();
        byte[] names = LookupVolumeRequest.newBuilder()
                .addAllVolumeOrFileIds(Collections.nCopies(1000, ""))
                .build()
                .toByteArray();
        assertThat(names).hasSize(2000);
        assertThat(weigh(names) - empty).isGreaterThan(1000 * TEXT);
        assertThat(weigh(LookupVolumeRequest.newBuilder()
                                .addVolumeOrFileIds("a".repeat(1000))
                                .build()
                                .toByteArray())
                        - empty)
                .isBetween(1000L, 1200L);
    }

    @Test
    void countsNestedMessagesAndFields() {
        VolumeListResponse.Builder nested = VolumeListResponse.newBuilder();
        nested.getTopologyInfoBuilder()
                .addDataCenterInfosBuilder()
                .addRackInfosBuilder()
                .addDataNodeInfosBuilder()
                .setId("a");
        byte[] message = nested.build().toByteArray();
        HeapSizeEstimator weight = new HeapSizeEstimator(VolumeListResponse.getDescriptor());
        weight.read(message, 0, message.length);
        assertThat(weight.bytes()).isGreaterThan(5 * 40);
    }

    /** The parser uses only the low 32 bits of a length, and treats a field with the wrong wire type as unknown. */
    @Test
    void matchesParserOnUnusualEncodings() {
        byte name = 1 << 3 | 2;
        byte more = (byte) 0x80;
        assertThat(weigh(
                        name,
                        (byte) (more | 1),
                        more,
                        more,
                        more,
                        more,
                        (byte) 1,
                        (byte) 'a',
                        name,
                        (byte) 0,
                        name,
                        (byte) 0))
                .isEqualTo(weigh(name, (byte) 1, (byte) 'a', name, (byte) 0, name, (byte) 0));
        byte numberInPlaceOfName = 1 << 3;
        byte unknown = 15 << 3;
        assertThat(weigh(numberInPlaceOfName, (byte) 1))
                .isEqualTo(weigh(unknown, (byte) 1))
                .isGreaterThan(weigh() + 100);
    }
}
