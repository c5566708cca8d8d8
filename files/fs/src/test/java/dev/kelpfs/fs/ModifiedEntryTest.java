package dev.kelpfs.fs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.kelp.EntryModification;
import java.util.List;
import org.junit.jupiter.api.Test;

class ModifiedEntryTest {
    private static final Entry FILE = Entry.newBuilder()
            .setName("log")
            .setAttributes(FuseAttributes.newBuilder()
                    .setInode(9)
                    .setFileSize(150)
                    .setFileMode(0644)
                    .setUid(7))
            .addChunks(chunk("1,01", 0, 100, 50))
            .addChunks(chunk("1,02", 100, 50, 60))
            .build();

    private static FileChunk chunk(String id, long offset, long size, long time) {
        return FileChunk.newBuilder()
                .setFileId(id)
                .setOffset(offset)
                .setSize(size)
                .setModifiedTsNs(time)
                .build();
    }

    @Test
    void appendsAfterConcurrentAppends() {
        Entry changed = ModifiedEntry.of(
                FILE,
                EntryModification.newBuilder().setInode(9).setAppendedAt(100).build(),
                List.of(chunk("1,03", 100, 20, 55), chunk("1,04", 120, 5, 55)));
        assertThat(changed.getChunksList().subList(2, 4))
                .extracting(FileChunk::getOffset)
                .containsExactly(150L, 170L);
        assertThat(changed.getAttributes().getFileSize()).isEqualTo(175);
    }

    @Test
    void newDataWinsRegardlessOfWriterClock() {
        Entry changed =
                ModifiedEntry.of(FILE, EntryModification.getDefaultInstance(), List.of(chunk("1,03", 0, 10, 1)));
        assertThat(changed.getChunks(2).getModifiedTsNs()).isEqualTo(61);
    }

    @Test
    void truncatesBeforeAddingChunks() {
        Entry changed = ModifiedEntry.of(
                FILE,
                EntryModification.newBuilder().setCutTo(30).setLeastSize(40).build(),
                List.of(chunk("1,03", 30, 2, 99)));
        assertThat(changed.getChunksList()).containsExactly(chunk("1,01", 0, 30, 50), chunk("1,03", 30, 2, 99));
        assertThat(changed.getAttributes().getFileSize()).isEqualTo(40);
    }

    @Test
    void preservesUnspecifiedAttributes() {
        Entry changed = ModifiedEntry.of(
                FILE,
                EntryModification.newBuilder()
                        .setFileMode(0600)
                        .setModifiedNs(-1)
                        .build(),
                List.of());
        assertThat(changed.getAttributes())
                .isEqualTo(FILE.getAttributes().toBuilder()
                        .setFileMode(0600)
                        .setMtime(-1)
                        .setMtimeNs(999_999_999)
                        .build());
        assertThat(changed.getChunksList()).isEqualTo(FILE.getChunksList());
    }
}
