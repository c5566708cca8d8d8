package dev.kelpfs.namespace.changelog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.MemoryStore;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.DataDeletion;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class OpenUploadsTest {
    private final MemoryStore store = new MemoryStore();

    /** Only data that no entry references is deleted, regardless of which transaction wrote the entry. */
    @Test
    void deletesOnlyDataOrphanedByCrash() throws IOException {
        ChangeLog log = open();
        log.beginUploads(List.of(id(1), id(2), id(3), id(4), id(5), id(6)));
        log.endUnused(List.of(id(5), id(6)));
        StoreTransaction create = log.begin();
        create.create(
                EntryPath.parse("/file"),
                Entry.newBuilder().setName("file").addChunks(chunk(1)).build(),
                Origin.LOCAL);
        log.commit(create);
        StoreTransaction discard = log.begin();
        discard.deleteData(List.of(chunk(2)));
        log.commit(discard);
        assertThat(deletions()).isEqualTo(List.of(id(2)));

        ChangeLog next = open();
        next.discardUploads();
        assertThat(deletions()).isEqualTo(List.of(id(2), id(3), id(4)));
        open().discardUploads();
        assertThat(deletions()).as("deleted only once").hasSize(3);
    }

    private ChangeLog open() throws IOException {
        return ChangeLog.open(store, InstantSource.system(), new Random(1));
    }

    private static FileId id(int key) {
        return FileId.parse("7,0" + key + "0badcafe");
    }

    private static FileChunk chunk(int key) {
        return FileChunk.newBuilder().setFileId(id(key).toString()).build();
    }

    private List<FileId> deletions() throws IOException {
        List<FileId> ids = new ArrayList<>();
        List<DataDeletion> records = new ArrayList<>();
        store.read(
                Journal.DELETIONS, 0, record -> records.add(parse(record.bytes().toByteArray())));
        for (DataDeletion record : records)
            record.getChunksList().forEach(chunk -> ids.add(FileId.parse(chunk.getFileId())));
        return ids;
    }

    private static DataDeletion parse(byte[] record) {
        try {
            return DataDeletion.parseFrom(record);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
