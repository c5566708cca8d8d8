package dev.kelpfs.repair.step;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.step.ReplicaDifferences.Row;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.wire.volume.BatchDeleteRequest;
import dev.kelpfs.wire.volume.DeleteResult;
import dev.kelpfs.wire.volume.ReadNeedleMetaRequest;
import dev.kelpfs.wire.volume.ReadNeedleMetaResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Lists and deletes the files in individual replicas. Thread-safe. */
public final class ReplicaFiles {
    private static final int MAX_KEYS_PER_DELETE = 10_000;

    private final VolumeServers servers;
    private final RandomGenerator random;

    /**
     * Creates the client.
     *
     * @param random must be thread-safe
     */
    public ReplicaFiles(RpcChannels channels, RandomGenerator random) {
        this(new VolumeServers(channels), random);
    }

    ReplicaFiles(VolumeServers servers, RandomGenerator random) {
        this.servers = servers;
        this.random = random;
    }

    /** Filters and receives files. */
    public interface Visitor {
        /**
         * Returns whether to visit the file. Timestamps are fetched from the server only for files that pass this
         * filter.
         */
        boolean accepts(long keyBits);

        /**
         * Visits a file.
         *
         * @param bodyBytes length of the record body
         */
        void visit(NeedleKey key, int bodyBytes);
    }

    /**
     * Visits the files that pass the visitor's filter and were stored before the given time.
     *
     * @return the total number of live files in the replica, including those filtered out
     */
    public long forEachStoredBefore(VolumeId volume, ServerAddress server, Instant storedBefore, Visitor visitor)
            throws StepFailedException {
        List<long[]> selected = new ArrayList<>();
        long[] all = new long[1];
        try (RemoteIndex index = RemoteIndex.fetch(servers, volume, server, random)) {
            index.entries().forEach((keyBits, entry) -> {
                if (!IndexEntry.isLive(entry)) return;
                all[0]++;
                if (visitor.accepts(keyBits)) selected.add(new long[] {keyBits, entry});
            });
        }
        long limit = EpochNanos.of(storedBefore);
        for (long[] row : selected) {
            if (storedNanos(volume, row[0], row[1], server) < limit)
                visitor.visit(new NeedleKey(row[0]), IndexEntry.bodyBytes(row[1]));
        }
        return all[0];
    }

    /**
     * Returns when a file was stored in a replica, in nanoseconds since the epoch.
     *
     * @param entry the file's index entry
     */
    long storedNanos(VolumeId volume, long keyBits, long entry, ServerAddress server) throws StepFailedException {
        return metadata(volume, keyBits, entry, server).getAppendAtNs();
    }

    /**
     * Filters rows of different lengths down to the files whose data differs. Servers of earlier releases stored the same
     * file with and without an empty name and type.
     */
    List<Row> withOtherData(VolumeId volume, List<Row> rows, ServerAddress first, ServerAddress second)
            throws StepFailedException {
        List<Row> different = new ArrayList<>();
        for (Row row : rows) {
            ReadNeedleMetaResponse one = metadata(volume, row.keyBits(), row.first(), first);
            ReadNeedleMetaResponse other = metadata(volume, row.keyBits(), row.second(), second);
            if (one.getCrc() == 0 || one.getCrc() != other.getCrc() || one.getCookie() != other.getCookie())
                different.add(row);
        }
        return different;
    }

    private ReadNeedleMetaResponse metadata(VolumeId volume, long keyBits, long entry, ServerAddress server)
            throws StepFailedException {
        ReadNeedleMetaRequest request = ReadNeedleMetaRequest.newBuilder()
                .setVolumeId(volume.bits())
                .setNeedleId(keyBits)
                .setOffset(IndexEntry.offset(entry))
                .setSize(IndexEntry.bodyBytes(entry))
                .build();
        return servers.invoke(
                "report the timestamp of file " + volume + "," + new NeedleKey(keyBits),
                server,
                VolumeServers.FILE_TIMEOUT,
                stub -> stub.readNeedleMeta(request));
    }

    /**
     * Filters the rows down to the files that were stored in a replica after the given time.
     *
     * @param rows rows whose {@code first} entry comes from this replica
     */
    List<Row> storedAfter(VolumeId volume, List<Row> rows, long epochNanos, ServerAddress server)
            throws StepFailedException {
        List<Row> later = new ArrayList<>();
        for (Row row : rows) {
            if (storedNanos(volume, row.keyBits(), row.first(), server) > epochNanos) later.add(row);
        }
        return later;
    }

    /** Deletes files from one replica. Missing files are ignored. */
    public void delete(VolumeId volume, List<NeedleKey> keys, ServerAddress server) throws StepFailedException {
        for (int from = 0; from < keys.size(); from += MAX_KEYS_PER_DELETE) {
            BatchDeleteRequest.Builder request = BatchDeleteRequest.newBuilder().setSkipCookieCheck(true);
            keys.subList(from, Math.min(keys.size(), from + MAX_KEYS_PER_DELETE))
                    .forEach(key -> request.addFileIds(volume + "," + key + "00000000"));
            List<DeleteResult> results = servers.invoke(
                            "delete files from volume " + volume,
                            server,
                            VolumeServers.LONG_TIMEOUT,
                            stub -> stub.batchDelete(request.build()))
                    .getResultsList();
            for (DeleteResult result : results) {
                if (result.getError().isEmpty()) continue;
                throw new StepFailedException(
                        server + " failed to delete " + result.getFileId() + ": " + result.getError());
            }
        }
    }
}
