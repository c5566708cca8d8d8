package dev.kelpfs.repair.step;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.step.ReplicaDifferences.Row;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.storage.needle.NeedleChecksum;
import dev.kelpfs.wire.kelp.ChecksumsRequest;
import dev.kelpfs.wire.kelp.ChecksumsResponse;
import dev.kelpfs.wire.kelp.VolumeDigestMessage;
import dev.kelpfs.wire.kelp.VolumesGrpc;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Finds files that have different content in two replicas, which happens when an overwrite reaches
 * only one replica. Per-file checksums are fetched only for the file groups whose hashes differ. Thread-safe.
 */
record DataComparison(VolumeServers servers, VolumeDigests digests, VolumeId volume) {
    /** Maximum number of differences returned per comparison. Any others are found by the next comparison. */
    private static final int MAX_ROWS = 100_000;

    private record File(long entry, int checksum) {}

    /**
     * Returns the files that differ. Returns an empty list if a server does not provide checksums, as with SeaweedFS.
     */
    List<Row> between(ServerAddress first, ServerAddress second) throws StepFailedException {
        Optional<VolumeDigestMessage> one = digests.message(volume, first, true);
        Optional<VolumeDigestMessage> other = digests.message(volume, second, true);
        List<Row> found = new ArrayList<>();
        if (one.isEmpty() || other.isEmpty()) return found;
        List<Long> groups = one.get().getGroupDataHashesList();
        List<Long> otherGroups = other.get().getGroupDataHashesList();
        for (int group = 0; group < Math.min(groups.size(), otherGroups.size()) && found.size() < MAX_ROWS; group++) {
            if (groups.get(group).equals(otherGroups.get(group))) continue;
            Map<Long, File> files = files(first, group);
            files(second, group).forEach((key, inSecond) -> {
                File inFirst = files.get(key);
                if (inFirst == null) return;
                // Compare in both directions, because either record may use the legacy checksum format.
                boolean differs = !NeedleChecksum.matches(inFirst.checksum, inSecond.checksum)
                        && !NeedleChecksum.matches(inSecond.checksum, inFirst.checksum);
                if (differs) found.add(new Row(key, inFirst.entry, inSecond.entry));
            });
        }
        return found;
    }

    private Map<Long, File> files(ServerAddress server, int group) throws StepFailedException {
        ChecksumsRequest request = ChecksumsRequest.newBuilder()
                .setVolumeId(volume.bits())
                .addGroups(group)
                .build();
        Map<Long, File> files = new HashMap<>();
        try {
            Iterator<ChecksumsResponse> parts = VolumesGrpc.newBlockingStub(
                            servers.channels().to(server))
                    .withDeadlineAfter(VolumeServers.LONG_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .checksums(request);
            while (parts.hasNext()) {
                ChecksumsResponse part = parts.next();
                for (int i = 0; i < part.getKeysCount(); i++) {
                    files.put(part.getKeys(i), new File(part.getEntries(i), part.getChecksums(i)));
                }
            }
            return files;
        } catch (StatusRuntimeException e) {
            throw new StepFailedException(
                    server + " failed to return the checksums of volume " + volume + ": "
                            + GrpcStatusText.of(e.getStatus()),
                    e);
        }
    }
}
