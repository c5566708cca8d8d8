package dev.kelpfs.sync.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FileId;
import dev.kelpfs.wire.filer.FuseAttributes;
import org.junit.jupiter.api.Test;

class EntryComparisonTest {
    private static final FileChunk ORIGINAL = FileChunk.newBuilder()
            .setFid(FileId.newBuilder().setVolumeId(3).setFileKey(1).setCookie(0x637037d6))
            .setSize(5)
            .build();
    private static final FileChunk COPY = FileChunk.newBuilder()
            .setFileId("7,02aabbccdd")
            .setSourceFileId("3,01637037d6")
            .setSize(5)
            .build();

    @Test
    void detectsCopyInBothDirections() {
        assertThat(EntryComparison.isCopy(file(ORIGINAL, 100), file(COPY, 100))).isTrue();
        assertThat(EntryComparison.isCopy(file(COPY, 100), file(ORIGINAL, 100))).isTrue();
    }

    @Test
    void modifiedEntryIsNotACopy() {
        assertThat(EntryComparison.isCopy(file(ORIGINAL, 100), file(COPY, 101))).isFalse();
        FileChunk other = COPY.toBuilder().setSourceFileId("3,02637037d6").build();
        assertThat(EntryComparison.isCopy(file(ORIGINAL, 100), file(other, 100)))
                .isFalse();
        assertThat(EntryComparison.isCopy(
                        file(ORIGINAL, 100),
                        file(COPY, 100).toBuilder().addChunks(COPY).build()))
                .isFalse();
    }

    @Test
    void acceptsBothChunkIdForms() {
        FileChunk asText =
                ORIGINAL.toBuilder().clearFid().setFileId("3,01637037d6").build();
        assertThat(EntryComparison.isSame(file(ORIGINAL, 100), file(asText, 100)))
                .isTrue();
        assertThat(EntryComparison.isSame(file(ORIGINAL, 100), file(COPY, 100))).isFalse();
    }

    private static Entry file(FileChunk chunk, long modified) {
        return Entry.newBuilder()
                .setName("f")
                .addChunks(chunk)
                .setAttributes(FuseAttributes.newBuilder()
                        .setMtime(modified)
                        .setInode(modified * chunk.getFileId().length()))
                .build();
    }
}
