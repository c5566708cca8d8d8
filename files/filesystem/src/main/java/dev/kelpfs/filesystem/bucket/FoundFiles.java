package dev.kelpfs.filesystem.bucket;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.ChunkManifests;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.WriteAttributes;
import dev.kelpfs.filesystem.object.VersionFolder;
import dev.kelpfs.filesystem.quota.BucketUsage;
import dev.kelpfs.namespace.BucketPaths;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files that a transaction has read, whose data it may include in what it writes. Not thread-safe. */
final class FoundFiles {
    private final ChunkManifests manifests;
    private final BucketPaths buckets;
    private final Set<Optional<String>> usedBuckets = new HashSet<>();
    private final Map<EntryPath, Entry> files = new HashMap<>();
    private final Set<EntryPath> released = new HashSet<>();
    /** The paths of the files that hold each chunk. Filled on demand, because manifests are on volume servers. */
    private final Map<FileId, List<EntryPath>> holders = new HashMap<>();

    private final List<EntryPath> unindexed = new ArrayList<>();

    FoundFiles(ChunkManifests manifests, BucketPaths buckets) {
        this.buckets = buckets;
        this.manifests = manifests;
    }

    /** Records a file as it was before the transaction. */
    void add(EntryPath path, Entry file) {
        usedBuckets.add(buckets.of(path));
        if (!EntryMode.isDirectory(file) && files.putIfAbsent(path, file) == null) unindexed.add(path);
    }

    /** Records that a file is deleted without its data, which another one may take over. */
    void release(EntryPath path) {
        released.add(path);
    }

    private List<EntryPath> holders(FileChunk chunk) {
        return ChunkIds.of(chunk).map(holders::get).orElse(List.of());
    }

    /** Must precede the questions about chunks. */
    void index() throws IOException {
        for (EntryPath path : unindexed) {
            manifests.visit(
                    Objects.requireNonNull(files.get(path)).getChunksList(),
                    chunk -> ChunkIds.of(chunk)
                            .ifPresent(id -> holders.computeIfAbsent(id, _ -> new ArrayList<>(1))
                                    .add(path)));
        }
        unindexed.clear();
    }

    /** Returns the chunks of a new file that no stored file holds any longer. */
    List<FileChunk> ownChunks(Entry file) {
        return file.getChunksList().stream()
                .filter(chunk -> released.containsAll(holders(chunk)))
                .toList();
    }

    /**
     * Returns whether a new file has data that a stored file keeps.
     *
     * @param replaced the path of a file that gives up its data to the new one
     */
    boolean sharesData(Entry file, Optional<EntryPath> replaced) {
        return file.getChunksList().stream()
                .flatMap(chunk -> holders(chunk).stream())
                .anyMatch(holder -> !released.contains(holder) && !replaced.equals(Optional.of(holder)));
    }

    /** Returns the file that a chunk was stored for. */
    Optional<Entry> objectOf(FileChunk chunk) {
        return holders(chunk).stream().findFirst().map(files::get);
    }

    /** Returns the path that a file is moved or linked from, if any. */
    Optional<EntryPath> otherPath(EntryPath path, Entry file) {
        return files.entrySet().stream()
                .filter(other -> !other.getKey().equals(path)
                        && other.getValue().getAttributes().getInode()
                                == file.getAttributes().getInode()
                        && isSameContent(other.getValue(), file))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /**
     * Returns the file across a bucket boundary that a new entry is, or takes data from. Data may only enter a bucket as a new file, as that of a resumable upload does.
     */
    Optional<EntryPath> inOtherBucket(EntryPath path, Entry file) {
        Optional<String> bucket = buckets.of(path);
        if (usedBuckets.stream().allMatch(bucket::equals)) return Optional.empty();
        Set<Optional<FileId>> ids =
                file.getChunksList().stream().map(ChunkIds::of).collect(Collectors.toSet());
        for (Map.Entry<EntryPath, Entry> other : files.entrySet()) {
            Optional<String> source = buckets.of(other.getKey());
            if (source.equals(bucket)) continue;
            boolean isMoved = other.getValue().getAttributes().getInode()
                            == file.getAttributes().getInode()
                    && isSameContent(other.getValue(), file);
            boolean takesData = source.isPresent()
                    && other.getValue().getChunksList().stream()
                            .map(ChunkIds::of)
                            .anyMatch(ids::contains);
            if (isMoved || takesData) return Optional.of(other.getKey());
        }
        return Optional.empty();
    }

    boolean hasInlineContent(ByteString content) {
        return files.values().stream().anyMatch(file -> file.getContent().equals(content));
    }

    boolean hasTtl(int seconds) {
        return files.values().stream().anyMatch(file -> file.getAttributes().getTtlSec() == seconds);
    }

    /** Returns whether an entry has the content of a stored one, and not merely equal content that was written again. */
    static boolean isSameContent(Entry stored, Entry file) {
        return BucketUsage.size(stored) == BucketUsage.size(file)
                && stored.getContent().equals(file.getContent())
                && ChunkIds.toNumeric(stored)
                        .getChunksList()
                        .equals(ChunkIds.toNumeric(file).getChunksList())
                && stored.getAttributes()
                        .getSymlinkTarget()
                        .equals(file.getAttributes().getSymlinkTarget())
                && Stream.of(WriteAttributes.ID, VersionFolder.VERSION_ID)
                        .allMatch(name -> Objects.equals(
                                stored.getExtendedMap().get(name),
                                file.getExtendedMap().get(name)));
    }
}
