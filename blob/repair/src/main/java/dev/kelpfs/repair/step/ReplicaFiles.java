package dev.kelpfs.repair.step;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.step.CopyDifferences.Row;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.wire.volume.BatchDeleteRequest;
import dev.kelpfs.wire.volume.DeleteResult;
import dev.kelpfs.wire.volume.ReadNeedleMetaRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** The files of single replicas: lists and deletes them. Safe for all threads. */
public final class ReplicaFiles {
    private static final int MAX_KEYS_PER_DELETE = 10_000;

    private final VolumeServers servers;
    private final RandomGenerator random;

    /** @param random safe for all threads */
    public ReplicaFiles(RpcChannels channels, RandomGenerator random) {
        this(new VolumeServers(channels), random);
    }

    ReplicaFiles(VolumeServers servers, RandomGenerator random) {
        this.servers = servers;
        this.random = random;
    }

    /** Selects and receives files. */
    public interface Visitor {
        /** Whether to visit the file; only then its time is requested from the server. */
        boolean isWanted(long keyBits);

        /** @param bodyBytes length of the record's body */
        void visit(NeedleKey key, int bodyBytes);
    }

    /** Visits the wanted files that were stored before a time. @return how many files the replica has, wanted or not */
    public long forEachStoredBefore(VolumeId volume, ServerAddress server, Instant storedBefore, Visitor visitor)
            throws StepFailedException {
        List<long[]> wanted = new ArrayList<>();
        long[] all = new long[1];
        try (RemoteIndex index = RemoteIndex.fetch(servers, volume, server, random)) {
            index.entries().forEach((keyBits, entry) -> {
                if (!IndexEntry.isLive(entry)) return;
                all[0]++;
                if (visitor.isWanted(keyBits)) wanted.add(new long[] {keyBits, entry});
            });
        }
        long limit = EpochNanos.of(storedBefore);
        for (long[] row : wanted) {
            if (storedNanos(volume, row[0], row[1], server) < limit) visitor.visit(new NeedleKey(row[0]), IndexEntry.bodyBytes(row[1]));
        }
        return all[0];
    }

    /** The time at which a file was stored in a replica, in nanoseconds since the epoch. @param entry of its index */
    long storedNanos(VolumeId volume, long keyBits, long entry, ServerAddress server) throws StepFailedException {
        ReadNeedleMetaRequest request = ReadNeedleMetaRequest.newBuilder().setVolumeId(volume.bits()).setNeedleId(keyBits)
                .setOffset(IndexEntry.offset(entry)).setSize(IndexEntry.bodyBytes(entry)).build();
        return servers.ask("report the timestamp of file " + volume + "," + new NeedleKey(keyBits), server, VolumeServers.FILE,
                stub -> stub.readNeedleMeta(request)).getAppendAtNs();
    }

    /** Those of some files that were stored in a replica after a time. @param rows the first entry of each is that of the replica */
    List<Row> storedAfter(VolumeId volume, List<Row> rows, long epochNanos, ServerAddress server) throws StepFailedException {
        List<Row> later = new ArrayList<>();
        for (Row row : rows) {
            if (storedNanos(volume, row.keyBits(), row.first(), server) > epochNanos) later.add(row);
        }
        return later;
    }

    /** Deletes files of one replica. Missing files are no error. */
    public void delete(VolumeId volume, List<NeedleKey> keys, ServerAddress server) throws StepFailedException {
        for (int from = 0; from < keys.size(); from += MAX_KEYS_PER_DELETE) {
            BatchDeleteRequest.Builder request = BatchDeleteRequest.newBuilder().setSkipCookieCheck(true);
            keys.subList(from, Math.min(keys.size(), from + MAX_KEYS_PER_DELETE))
                    .forEach(key -> request.addFileIds(volume + "," + key + "00000000"));
            List<DeleteResult> results = servers.ask("delete files from volume " + volume, server, VolumeServers.LONG,
                    stub -> stub.batchDelete(request.build())).getResultsList();
            for (DeleteResult result : results) {
                if (result.getError().isEmpty()) continue;
                throw new StepFailedException(server + " failed to delete " + result.getFileId() + ": " + result.getError());
            }
        }
    }
}
