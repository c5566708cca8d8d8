package dev.kelpfs.volume.admin;

import static dev.kelpfs.volume.grpc.CallResponses.failed;
import static dev.kelpfs.volume.grpc.CallResponses.volumeNotFound;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.VolumeReport;
import dev.kelpfs.storage.scrub.Scrub;
import dev.kelpfs.storage.scrub.ScrubDepth;
import dev.kelpfs.storage.scrub.ScrubResult;
import dev.kelpfs.storage.throttle.Sleeper;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.grpc.LongTaskThreads;
import dev.kelpfs.volume.metrics.ScrubMetrics;
import dev.kelpfs.volume.scrub.RecordHealing;
import dev.kelpfs.wire.volume.ScrubVolumeRequest;
import dev.kelpfs.wire.volume.ScrubVolumeResponse;
import io.grpc.Status;
import io.grpc.StatusException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scrubs volumes sequentially. Handles one request for several volumes at a time, so that the rate limit applies to the
 * whole server. Requests for one volume run concurrently, because each deletion of a surplus replica needs one.
 *
 * <p>Source: docs/protocol/volume-server.md, Scrub over gRPC.
 */
public final class ScrubRpcs {
    private static final Logger LOG = LoggerFactory.getLogger(ScrubRpcs.class);
    private static final int MAX_DETAILS = 1_000;

    private final Store store;
    private final Scrub scrub;
    private final long bytesPerSecond;
    private final ReadOnlyMarker marks;
    private final BooleanSupplier stopping;
    private final RecordHealing healing;
    private final ScrubMetrics metrics;
    private final LongTaskThreads threads = new LongTaskThreads("scrub is", 1);
    private final LongTaskThreads singleVolumeThreads = new LongTaskThreads("scrubs are", 16);

    /**
     * Creates the handler.
     *
     * @param bytesPerSecond the read rate limit; 0 for none
     * @param healing restores corrupt records
     * @param stopping true during shutdown, when no further volumes are scrubbed
     */
    public ScrubRpcs(
            Store store,
            long bytesPerSecond,
            ReadOnlyMarker marks,
            BooleanSupplier stopping,
            RecordHealing healing,
            ScrubMetrics metrics,
            Ticker ticker) {
        this.store = store;
        this.scrub = new Scrub(ticker, Sleeper.sleeping());
        this.bytesPerSecond = bytesPerSecond;
        this.marks = marks;
        this.stopping = stopping;
        this.healing = healing;
        this.metrics = metrics;
    }

    /**
     * Scrubs the requested volumes.
     *
     * @param cancelled polled to detect cancellation
     */
    ScrubVolumeResponse scrub(ScrubVolumeRequest request, BooleanSupplier cancelled)
            throws StatusException, IOException {
        ScrubDepth depth = switch (request.getMode()) {
            case INDEX -> ScrubDepth.INDEX;
            case LOCAL, FULL -> ScrubDepth.RECORDS;
            case UNKNOWN, CHECKSUM, UNRECOGNIZED ->
                throw failed(
                        "unsupported volume scrub mode " + request.getModeValue() + "; expected INDEX, LOCAL or FULL");
        };
        List<Volume> volumes = volumes(request);
        return (request.getVolumeIdsCount() == 1 ? singleVolumeThreads : threads).run("kelp-scrub", () -> {
            Findings findings = new Findings();
            for (Volume volume : volumes) {
                if (!scrub(volume, depth, () -> cancelled.getAsBoolean() || stopping.getAsBoolean(), findings))
                    continue;
                metrics.foundCorrupt(request.getMode().name());
                if (request.getMarkBrokenVolumesReadonly()) mark(volume, findings);
            }
            metrics.ended(request.getMode().name());
            return findings.message();
        });
    }

    private List<Volume> volumes(ScrubVolumeRequest request) throws StatusException {
        List<VolumeId> ids = request.getVolumeIdsCount() > 0
                ? request.getVolumeIdsList().stream()
                        .distinct()
                        .map(VolumeId::new)
                        .toList()
                : store.report().volumes().stream()
                        .map(VolumeReport::id)
                        .distinct()
                        .toList();
        List<Volume> volumes = new ArrayList<>();
        for (VolumeId id : ids) {
            Optional<Volume> volume = store.volume(id);
            if (volume.isEmpty() && request.getVolumeIdsCount() > 0) throw volumeNotFound("not found volume id " + id);
            volume.ifPresent(volumes::add);
        }
        return volumes;
    }

    /** Scrubs one volume and returns whether it is corrupt. */
    private boolean scrub(Volume volume, ScrubDepth depth, BooleanSupplier cancelled, Findings findings)
            throws StatusException {
        return scrub(volume, depth, cancelled, findings, true);
    }

    private boolean scrub(
            Volume volume, ScrubDepth depth, BooleanSupplier cancelled, Findings findings, boolean isFirstPass)
            throws StatusException {
        ScrubResult result;
        try {
            result = scrub.run(volume, depth, bytesPerSecond, cancelled);
        } catch (IOException e) {
            // The findings so far would look complete.
            if (!isFirstPass) throw failed("scrub of volume " + volume.id() + " was aborted: " + e.getMessage());
            result = new ScrubResult.Scrubbed(0, 1, List.of(String.valueOf(e.getMessage())), List.of());
        }
        return switch (result) {
            case ScrubResult.Scrubbed scrubbed -> {
                findings.add(volume, scrubbed);
                int healed = healing.heal(volume, scrubbed.corruptKeys());
                if (healed > 0)
                    findings.detail("volume " + volume.id() + ": restored " + healed + " files from other replicas");
                // Only the first corrupt files were reported, so continue for as long as some can be repaired.
                if (healed > 0 && scrubbed.corruptKeys().size() == ScrubResult.MAX_KEYS)
                    scrub(volume, depth, cancelled, findings, false);
                yield scrubbed.problems() > 0;
            }
            // The volume was moved or deleted during the scrub.
            case ScrubResult.Unmounted _ -> {
                if (isFirstPass) yield false;
                throw failed("volume " + volume.id() + " was unmounted during its scrub");
            }
            case ScrubResult.Cancelled _ ->
                throw Status.CANCELLED
                        .withDescription("scrub cancelled at volume " + volume.id())
                        .asException();
        };
    }

    private void mark(Volume volume, Findings findings) throws StatusException {
        try {
            marks.set(volume, false, true);
            findings.detail("volume " + volume.id() + " is now read-only");
        } catch (IOException e) {
            throw failed("volume " + volume.id() + " is corrupt, and its read-only mark could not be persisted: "
                    + e.getMessage());
        }
    }

    /** Collects the results for the response. Not thread-safe. */
    private static final class Findings {
        private final ScrubVolumeResponse.Builder message = ScrubVolumeResponse.newBuilder();

        void add(Volume volume, ScrubResult.Scrubbed scrubbed) {
            message.setTotalVolumes(message.getTotalVolumes() + 1)
                    .setTotalFiles(message.getTotalFiles() + scrubbed.files());
            if (scrubbed.problems() == 0) return;
            LOG.error(
                    "scrub found {} problems in volume {}; first: {}",
                    scrubbed.problems(),
                    volume.id(),
                    scrubbed.details().getFirst());
            message.addBrokenVolumeIds(volume.id().bits());
            for (String each : scrubbed.details()) detail("volume " + volume.id() + ": " + each);
            long more = scrubbed.problems() - scrubbed.details().size();
            if (more > 0) detail("volume " + volume.id() + ": " + more + " more problems");
        }

        void detail(String text) {
            if (message.getDetailsCount() < MAX_DETAILS) message.addDetails(text);
        }

        ScrubVolumeResponse message() {
            return message.build();
        }
    }
}
