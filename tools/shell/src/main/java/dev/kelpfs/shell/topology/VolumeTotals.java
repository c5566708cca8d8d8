package dev.kelpfs.shell.topology;

import java.util.stream.Stream;

/** Aggregate statistics for the volumes under a topology node, counting every replica. */
public record VolumeTotals(long size, long fileCount, long deletedFileCount, long deletedBytes) {
    static final VolumeTotals NONE = new VolumeTotals(0, 0, 0, 0);

    VolumeTotals plus(VolumeTotals other) {
        return new VolumeTotals(
                size + other.size,
                fileCount + other.fileCount,
                deletedFileCount + other.deletedFileCount,
                deletedBytes + other.deletedBytes);
    }

    static VolumeTotals of(Stream<VolumeTotals> parts) {
        return parts.reduce(NONE, VolumeTotals::plus);
    }

    @Override
    public String toString() {
        return "{Size:" + size + " FileCount:" + fileCount + " DeletedFileCount:" + deletedFileCount + " DeletedBytes:"
                + deletedBytes + "}";
    }
}
