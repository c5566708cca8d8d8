package dev.kelpfs.volume.file;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.token.TokenKey;
import dev.kelpfs.http.WhiteList;
import dev.kelpfs.http.client.PeerClient;
import dev.kelpfs.image.ImageProcessor;
import dev.kelpfs.image.ImageResponses;
import dev.kelpfs.image.UploadRotation;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.volume.BlockChecksumCache;
import dev.kelpfs.volume.ec.ErasureCodedVolumes;
import dev.kelpfs.volume.ec.MissedDeletions;
import dev.kelpfs.volume.location.MasterLookups;
import dev.kelpfs.volume.location.ReplicaLocator;
import dev.kelpfs.volume.metrics.VolumeMetrics;
import dev.kelpfs.volume.replication.Replicator;
import dev.kelpfs.volume.scrub.RecordHealing;
import io.netty.buffer.ByteBufAllocator;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.random.RandomGenerator;

/** The services shared by the read, write and delete handlers. */
public record FileServices(
        Volumes volumes,
        Access access,
        Limits limits,
        Cluster cluster,
        Content content,
        Environment environment,
        VolumeMetrics metrics) {

    /**
     * This server's volumes.
     *
     * @param ecVolumes the erasure-coded volumes with a shard on this server
     * @param missedDeletions must be consulted before a regular replica serves a file
     * @param checksums the block checksums of recently read records
     * @param healing restores corrupt records from other replicas
     * @param directories the data directories, which are redacted from error messages sent to clients
     * @param writesInline whether small writes run on the event loops, which is faster but lets a frozen disk block them
     */
    public record Volumes(
            Store store,
            ErasureCodedVolumes ecVolumes,
            MissedDeletions missedDeletions,
            BlockChecksumCache checksums,
            RecordHealing healing,
            List<Path> directories,
            boolean writesInline) {}

    /** Access control for reads and writes. */
    public record Access(WhiteList whiteList, TokenKey writeKey, TokenKey readKey) {}

    /**
     * Size and concurrency limits.
     *
     * @param fileBytes maximum upload size
     * @param bodyMemoryBytes memory for the bodies of all large uploads
     * @param uploads the limit on concurrent uploads
     * @param downloads the limit on concurrent reads
     */
    public record Limits(long fileBytes, long bodyMemoryBytes, Transfers uploads, Transfers downloads) {}

    /**
     * A limit on in-flight request bytes.
     *
     * @param limitBytes the threshold above which further requests wait; 0 for no limit
     * @param maxWait how long a request waits before it is rejected
     */
    public record Transfers(long limitBytes, Duration maxWait) {}

    /**
     * Access to the other volume servers.
     *
     * @param locations looks up volume locations
     * @param replicas propagates changes to the other replicas of this server's volumes
     * @param peers the HTTP client
     * @param chunkHolders reads and deletes remote chunks
     * @param masters sends requests to the masters
     */
    public record Cluster(
            ReplicaLocator locations,
            Replicator replicas,
            PeerClient peers,
            PeerChunks chunkHolders,
            MasterLookups masters) {}

    /**
     * Services that process file content on upload and download.
     *
     * @param manifests the memory budget for chunk manifests
     * @param images transforms images
     * @param rotateUploads whether JPEG uploads are rotated upright
     */
    public record Content(ManifestMemory manifests, ImageProcessor images, boolean rotateUploads) {}

    /**
     * Buffers, clocks and randomness.
     *
     * @param random must be thread-safe
     */
    public record Environment(ByteBufAllocator buffers, InstantSource clock, Ticker ticker, RandomGenerator random) {}

    /** Returns a copy for another store, with separate metrics and no authentication. */
    public FileServices withStore(Store other, VolumeMetrics separateMetrics) {
        TokenKey noKey = new TokenKey("", 0, environment.clock);
        return new FileServices(
                new Volumes(
                        other,
                        volumes.ecVolumes,
                        volumes.missedDeletions,
                        volumes.checksums,
                        volumes.healing,
                        volumes.directories,
                        true),
                new Access(WhiteList.of(List.of()), noKey, noKey),
                limits,
                cluster,
                content,
                environment,
                separateMetrics);
    }

    ChunkedFiles chunks() {
        return new ChunkedFiles(
                volumes.store,
                volumes.missedDeletions,
                new RecordContents(this),
                cluster.chunkHolders,
                content.manifests);
    }

    ImageResponses imageResponses() {
        return new ImageResponses(content.images);
    }

    UploadRotation uploadRotation() {
        return new UploadRotation(content.images, content.rotateUploads);
    }

    RedactedErrors reasons() {
        return new RedactedErrors(volumes.directories);
    }

    TokenVerifier writeTokens() {
        return new TokenVerifier(access.writeKey);
    }

    TokenVerifier readTokens() {
        return new TokenVerifier(access.readKey);
    }
}
