package dev.kelpfs.storage.vacuum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.NeedleIndex;
import dev.kelpfs.storage.needle.RecordVersion;
import org.junit.jupiter.api.Test;

class LiveRecordsTest {
    @Test
    void sumsLiveRecordsBeforeEndOffset() {
        try (NeedleIndex index = new NeedleIndex(5)) {
            index.put(1, IndexEntry.of(8, 100));
            index.put(2, IndexEntry.of(160, 0));
            index.put(3, IndexEntry.deleted(IndexEntry.of(200, 10)));
            index.put(4, IndexEntry.of(6000, 10));
            assertThat(LiveRecords.sum(index, 6000, RecordVersion.V3))
                    .isEqualTo(new LiveRecords.Sum(
                            2, RecordVersion.V3.recordBytes(100) + RecordVersion.V3.recordBytes(0)));
        }
    }
}
