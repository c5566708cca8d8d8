package dev.kelpfs.s3.event;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

class ObjectChangesTest {
    private static List<EventType> events(Entry old, Entry now) {
        return new ObjectChanges(EntryPath.parse("/buckets"))
                        .of(SubscribeMetadataResponse.newBuilder()
                                .setDirectory("/buckets/logs")
                                .setTsNs(1)
                                .setEventNotification(EventNotification.newBuilder()
                                        .setOldEntry(old)
                                        .setNewEntry(now))
                                .build())
                        .stream()
                        .map(ObjectEvent::type)
                        .toList();
    }

    /** Returns a file entry with the given chunk ids. */
    private static Entry file(int bytes, String... chunks) {
        Entry.Builder file = Entry.newBuilder()
                .setName("a.log")
                .setAttributes(FuseAttributes.newBuilder()
                        .setMtime(7)
                        .setFileSize(bytes)
                        .setFileMode(0600));
        int each = bytes / chunks.length;
        for (int i = 0; i < chunks.length; i++) {
            file.addChunks(FileChunk.newBuilder()
                    .setFileId(chunks[i])
                    .setOffset((long) i * each)
                    .setSize(each));
        }
        return file.build();
    }

    /** Some clients record timestamps with one-second resolution. */
    @Test
    void appendWithinSameSecondEmitsEvent() {
        assertThat(events(file(10, "1,1"), file(20, "1,1", "1,2"))).containsExactly(EventType.PUT);
        assertThat(events(file(20, "1,1", "1,2"), file(20, "1,3")))
                .as("the filer merged two chunks")
                .isEmpty();
    }
}
