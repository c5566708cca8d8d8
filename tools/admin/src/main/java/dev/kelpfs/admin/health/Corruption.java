package dev.kelpfs.admin.health;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.ProgressMeter;
import dev.kelpfs.admin.Reporter;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.ServerRpc;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.admin.health.Problem.Check;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.CorruptRecord;
import dev.kelpfs.wire.kelp.CorruptionRequest;
import dev.kelpfs.wire.kelp.CorruptionResponse;
import dev.kelpfs.wire.kelp.UnreadableVolume;
import dev.kelpfs.wire.kelp.VolumesGrpc;
import io.grpc.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The corrupt records that volume servers have found and could not repair. Immutable.
 *
 * @param byServer the records of each server that has any, by server address
 * @param unreadable the volumes that each server has but cannot read, by server address
 * @param failures why a server that is reachable did not return its list
 */
public record Corruption(
        Map<String, List<CorruptRecord>> byServer,
        Map<String, List<UnreadableVolume>> unreadable,
        List<String> failures) {
    /** No known corruption. */
    static final Corruption NONE = new Corruption(Map.of(), Map.of(), List.of());

    private static final int MAX_LISTED_RECORDS = 10;
    private static final int MAX_LISTED_PATHS = 1000;

    /** Queries all servers concurrently. Unreachable servers are omitted, since other checks report them. */
    static Corruption fetch(ServerRpc rpc, List<StorageServer> servers) {
        Map<String, List<CorruptRecord>> byServer = new ConcurrentSkipListMap<>();
        Map<String, List<UnreadableVolume>> unreadable = new ConcurrentSkipListMap<>();
        Set<String> failures = new ConcurrentSkipListSet<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (StorageServer server : servers) {
                threads.execute(() -> {
                    try {
                        CorruptionResponse response = rpc.call(
                                "corruption query",
                                "volume server",
                                server.address(),
                                Health.TIMEOUT,
                                VolumesGrpc::newBlockingStub,
                                stub -> stub.corruption(CorruptionRequest.getDefaultInstance()));
                        List<CorruptRecord> records = response.getRecordsList();
                        if (response.getUnreadableCount() > 0)
                            unreadable.put(server.address().http(), response.getUnreadableList());
                        if (!records.isEmpty()) byServer.put(server.address().http(), records);
                    } catch (ServerCallException e) {
                        if (e.code() != Status.Code.UNAVAILABLE && !e.isUnsupported())
                            failures.add(String.valueOf(e.getMessage()));
                    }
                });
            }
        }
        return new Corruption(
                Collections.unmodifiableMap(byServer), Collections.unmodifiableMap(unreadable), List.copyOf(failures));
    }

    List<Problem> problems() {
        return Stream.concat(
                        byServer.entrySet().stream()
                                .map(server -> Check.CORRUPTION.critical(describe(server.getKey(), server.getValue()))),
                        failures.stream().map(Check.VOLUME_SERVERS::warning))
                .toList();
    }

    /**
     * Returns a problem for each server with a tiered volume that it cannot read, or with files of a volume that no server serves.
     *
     * @param cluster all volumes
     */
    List<Problem> unreadableProblems(ClusterView cluster) {
        List<Problem> problems = new ArrayList<>();
        unreadable.forEach((server, volumes) -> {
            List<UnreadableVolume> lost = volumes.stream()
                    .filter(volume -> {
                        VolumeId id = new VolumeId(volume.getVolumeId());
                        return volume.getTiered()
                                || !(cluster.plain().containsKey(id)
                                        || cluster.ecVolumes().containsKey(id));
                    })
                    .toList();
            if (lost.isEmpty()) return;
            problems.add(Check.MISSING_VOLUMES.critical("volume server " + server + " cannot read "
                    + VolumeChecks.list(lost.stream()
                                    .map(volume -> new VolumeId(volume.getVolumeId()))
                                    .sorted())
                            .orElseThrow()
                    + ": " + lost.getFirst().getReason()));
        });
        return problems;
    }

    private static String describe(String server, List<CorruptRecord> records) {
        String listed = records.stream()
                .map(record ->
                        "volume " + new VolumeId(record.getVolumeId()) + " key " + Long.toHexString(record.getKey()))
                .sorted()
                .limit(MAX_LISTED_RECORDS)
                .collect(Collectors.joining(", "));
        int unlisted = records.size() - MAX_LISTED_RECORDS;
        return "volume server " + server + " has corrupt data that could not be repaired: " + listed
                + (unlisted > 0 ? " and " + unlisted + " more" : "")
                + "; start any servers that are down, then run volume.scrub (ec.scrub for erasure-coded volumes)."
                + " If that does not repair it, restore or delete the files that cluster.check lists";
    }

    /**
     * Scans a filer's namespace for the files that use the corrupt records.
     *
     * @param found receives one description per file, up to {@value #MAX_LISTED_PATHS}, and then the number of others
     */
    public void findFiles(Admin admin, Reporter reporter, Consumer<String> found) {
        if (byServer.isEmpty()) return;
        try (ProgressMeter progress = reporter.progress("finding corrupt files", "entries")) {
            findFiles(admin.filer().client(), progress, found);
        } catch (IOException e) {
            found.accept("failed to list the corrupt files: " + e.getMessage());
        }
    }

    private void findFiles(FilerClient filer, ProgressMeter progress, Consumer<String> found) throws IOException {
        Map<CorruptRecord, String> servers = new HashMap<>();
        byServer.forEach(
                (server, records) -> records.forEach(record -> servers.merge(record, server, (a, b) -> a + ", " + b)));
        long[] files = {0};
        new EntryWalk(filer, progress).below("/", (directory, entry) -> {
            Optional<String> chunk = corruptChunk(filer, entry, servers);
            if (chunk.isPresent() && files[0]++ < MAX_LISTED_PATHS)
                found.accept("corrupt file " + EntryWalk.join(directory, entry.getName()) + ": " + chunk.get());
        });
        if (files[0] > MAX_LISTED_PATHS) found.accept((files[0] - MAX_LISTED_PATHS) + " more files are corrupt");
    }

    private static Optional<String> corruptChunk(FilerClient filer, Entry entry, Map<CorruptRecord, String> servers) {
        // Start with the entry's own list, which contains a manifest even if that is the corrupt chunk.
        List<FileChunk> chunks = new ArrayList<>(entry.getChunksList());
        Optional<String> unreadable = Optional.empty();
        try {
            filer.data().visitChunks(entry, chunks::add);
        } catch (IOException e) {
            unreadable = Optional.of("its chunk manifest is unreadable: " + e.getMessage());
        }
        for (FileId id :
                chunks.stream().flatMap(chunk -> ChunkIds.of(chunk).stream()).toList()) {
            String holders = servers.get(CorruptRecord.newBuilder()
                    .setVolumeId(id.volume().bits())
                    .setKey(id.key().bits())
                    .build());
            if (holders != null) return Optional.of("chunk " + id + " on " + holders);
        }
        return unreadable;
    }
}
