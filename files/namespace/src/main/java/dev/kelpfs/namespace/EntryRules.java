package dev.kelpfs.namespace;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.chunks.VisibleChunks;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.Md5;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.ContentAttributes;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.Expiry;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EntryOrBuilder;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Normalizes client-supplied entries before they are stored. Stateless. Source: docs/protocol/filer.md, Entries,
 * Directories and buckets.
 */
final class EntryRules {
    private static final String GATEWAY_PREFIX = "Seaweed-X-Amz-";
    private static final int PERMISSIONS = 0777;
    private static final int APPENDED_FILE_MODE = 0644;
    /** Multiplier for the creation time (in seconds) when deriving an inode number from a path. */
    private static final long INODE_STEP = 37;

    private EntryRules() {}

    /**
     * Returns the stored form of an entry, with the name from its path and all derived fields.
     *
     * @param current the existing entry, whose inode and creation time are kept. A replacement file with a TTL gets a
     *     new creation time, since the TTL is measured from it and the old time could make the file expire immediately
     * @param isComplete whether the entry is a whole file; see {@link #inodeOfReplacement}
     * @param ttlSeconds the entry's TTL, or 0 for none
     * @throws NamespaceException if a file would become a directory or vice versa
     */
    static Entry accept(
            EntryPath path, Entry sent, Optional<Entry> current, boolean isComplete, int ttlSeconds, long nowSeconds)
            throws NamespaceException {
        boolean directory = EntryMode.isDirectory(sent);
        if (current.isPresent() && EntryMode.isDirectory(current.get()) != directory) {
            throw new NamespaceException(directory ? Reason.IS_FILE : Reason.IS_DIRECTORY, path);
        }
        requireChunkIds(path, sent, current);
        Entry.Builder entry =
                ChunkIds.toNumeric(sent).toBuilder().setName(path.name()).setIsDirectory(directory);
        FuseAttributes.Builder attributes = entry.getAttributesBuilder().setTtlSec(ttlSeconds);
        if (current.isPresent()) {
            FuseAttributes known = current.get().getAttributes();
            attributes.setInode(inodeOfReplacement(path, current.get(), entry, isComplete));
            boolean isNew = attributes.getTtlSec() > 0 && !sharesData(current.get(), entry);
            if (!isNew) attributes.setCrtime(known.getCrtime());
        } else if (attributes.getInode() == 0) {
            attributes.setInode(inode(path, entry.getHardLinkId(), attributes.getCrtime()));
        }
        if (attributes.getCtime() == 0)
            attributes.setCtime(attributes.getMtime()).setCtimeNs(attributes.getMtimeNs());
        if (attributes.getAtime() == 0)
            attributes.setAtime(attributes.getMtime()).setAtimeNs(attributes.getMtimeNs());
        if (attributes.getMime().equals("application/octet-stream")) attributes.clearMime();
        if (attributes.getTtlSec() > 0 && attributes.getCrtime() == 0) attributes.setCrtime(nowSeconds);
        if (!directory && !entry.hasRemoteEntry()) attributes.setFileSize(size(sent));
        if (attributes.getTtlSec() != 0 && isGatewayObject(sent)) {
            entry.putExtended(Expiry.GATEWAY_MARKER, ByteString.copyFromUtf8("true"));
        }
        return entry.build();
    }

    /**
     * Rejects new chunks with an invalid file id, which would make the file unreadable. Chunks that are already stored
     * are allowed.
     */
    private static void requireChunkIds(EntryPath path, Entry sent, Optional<Entry> current) throws NamespaceException {
        for (FileChunk chunk : sent.getChunksList()) {
            if (ChunkIds.of(chunk).isPresent()
                    || current.filter(entry -> entry.getChunksList().contains(chunk))
                            .isPresent()) continue;
            throw new NamespaceException(
                    Reason.INVALID,
                    path + " has a chunk with invalid file id \"" + chunk.getFileId()
                            + "\"; expected an id such as 3,01637037d6");
        }
    }

    /**
     * Restarts the TTL of a file whose whole content was replaced by a writer that kept the old creation time. The TTL
     * starts when the oldest chunk was written, so that the entry does not outlive its data.
     */
    static Entry withRestartedTtl(Optional<Entry> current, Entry next, long nowSeconds) {
        long created = next.getAttributes().getCrtime();
        if (next.getAttributes().getTtlSec() <= 0 || current.isEmpty()) return next;
        Entry old = current.get();
        if (created != old.getAttributes().getCrtime() || sharesData(old, next) || !hasDifferentData(old, next))
            return next;
        long written = next.getChunksList().stream()
                .mapToLong(chunk -> chunk.getModifiedTsNs() / EpochNanos.PER_SECOND)
                .filter(seconds -> seconds > 0)
                .reduce(nowSeconds, Math::min);
        return next.toBuilder()
                .setAttributes(next.getAttributes().toBuilder().setCrtime(Math.max(created, written)))
                .build();
    }

    /** Returns whether the data differs. Appends and partial overwrites count, not just replacing the whole content. */
    static boolean hasDifferentData(Entry current, Entry next) {
        return !current.getContent().equals(next.getContent())
                || !visibleData(current).equals(visibleData(next));
    }

    /**
     * Returns the inode of an entry that overwrites another. A file with other content is a new file, so that readers of
     * the old one never continue in it, if it names another inode or is complete and names none.
     */
    private static long inodeOfReplacement(EntryPath path, Entry current, Entry.Builder next, boolean isComplete) {
        long known = current.getAttributes().getInode();
        long sent = next.getAttributes().getInode();
        if (sent == known || (sent == 0 && !isComplete) || next.getIsDirectory() || sharesData(current, next))
            return known;
        if (!hasDifferentData(current, next.build())) return known;
        return sent != 0 ? sent : firstBytesOfMd5((path + "/" + known).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns whether a file's new state shares chunks with the old one. */
    static boolean sharesData(Entry current, EntryOrBuilder next) {
        if (current.getChunksCount() == 0) return false;
        Set<Object> known =
                current.getChunksList().stream().map(EntryRules::identity).collect(Collectors.toSet());
        return next.getChunksList().stream().map(EntryRules::identity).anyMatch(known::contains);
    }

    /** Returns the file with the given chunks appended in list order. */
    static Entry appended(EntryPath path, Optional<Entry> current, List<FileChunk> chunks, long nowSeconds)
            throws NamespaceException {
        Entry file = current.orElseGet(() -> Entry.newBuilder()
                .setAttributes(FuseAttributes.newBuilder()
                        .setFileMode(APPENDED_FILE_MODE)
                        .setCrtime(nowSeconds))
                .build());
        if (EntryMode.isDirectory(file)) throw new NamespaceException(Reason.IS_DIRECTORY, path);
        if (!file.getContent().isEmpty()) {
            throw new NamespaceException(Reason.INVALID, path + " has inline content; rewrite the whole file");
        }
        if (EntryContent.isRemoteOnly(file)) {
            throw new NamespaceException(
                    Reason.INVALID, "content of " + path + " is in remote storage; fetch it first (remote.cache)");
        }
        Entry.Builder extended = ContentAttributes.remove(file.toBuilder());
        long end = size(file);
        for (FileChunk chunk : chunks) {
            extended.addChunks(chunk.toBuilder().setOffset(end));
            end += chunk.getSize();
        }
        return extended.setAttributes(file.getAttributes().toBuilder()
                        .setFileSize(end)
                        .setMtime(nowSeconds)
                        .setMtimeNs(0)
                        .setCtime(nowSeconds)
                        .setCtimeNs(0)
                        .clearMd5())
                .build();
    }

    /**
     * Returns the size of a file from the end of its last chunk or its inline content, rather than relying on the size
     * sent by the client.
     */
    static long size(Entry entry) {
        return Math.max(EntryContent.size(entry), entry.getContent().size());
    }

    /** Builds a parent directory for a new entry, with the same owner and permissions plus execute permission. */
    static Entry parentOf(Entry child, EntryPath path, long nowSeconds) {
        FuseAttributes childAttributes = child.getAttributes();
        return Entry.newBuilder()
                .setName(path.name())
                .setIsDirectory(true)
                .setAttributes(FuseAttributes.newBuilder()
                        .setFileMode(EntryMode.DIRECTORY
                                | EntryMode.SEARCHABLE
                                | (childAttributes.getFileMode() & PERMISSIONS))
                        .setUid(childAttributes.getUid())
                        .setGid(childAttributes.getGid())
                        .setUserName(childAttributes.getUserName())
                        .addAllGroupName(childAttributes.getGroupNameList())
                        .setMtime(nowSeconds)
                        .setCrtime(nowSeconds)
                        .setCtime(nowSeconds)
                        .setAtime(nowSeconds)
                        .setInode(inode(path, ByteString.EMPTY, nowSeconds)))
                .build();
    }

    /** Converts a file into a directory because an entry is being stored below it. Its data is kept. */
    static Entry asDirectory(Entry file) {
        FuseAttributes attributes = file.getAttributes();
        return file.toBuilder()
                .setIsDirectory(true)
                .setAttributes(attributes.toBuilder()
                        .setTtlSec(0)
                        .setFileMode(attributes.getFileMode() | EntryMode.DIRECTORY | EntryMode.SEARCHABLE))
                .build();
    }

    /** Returns the entry without the chunks that are shadowed by later ones. */
    static Entry withoutHidden(Entry entry) {
        if (entry.getChunksCount() < 2) return entry;
        Set<FileChunk> hidden = Collections.newSetFromMap(new IdentityHashMap<>());
        hidden.addAll(VisibleChunks.hidden(entry.getChunksList()));
        if (hidden.isEmpty()) return entry;
        return entry.toBuilder()
                .clearChunks()
                .addAllChunks(entry.getChunksList().stream()
                        .filter(chunk -> !hidden.contains(chunk))
                        .toList())
                .build();
    }

    /** Returns the chunks that the entry no longer references. */
    static List<FileChunk> dropped(List<FileChunk> chunks, Entry entry) {
        if (chunks.isEmpty()) return List.of();
        Set<Object> known = new HashSet<>();
        for (FileChunk chunk : entry.getChunksList()) known.add(identity(chunk));
        return chunks.stream().filter(chunk -> known.add(identity(chunk))).toList();
    }

    /**
     * Returns the retained chunks that must be compared with the dropped chunks before those are deleted. With
     * manifests, the old entry may reference a chunk directly and the new entry through a manifest, or vice versa.
     */
    static List<FileChunk> keptBeside(List<FileChunk> dropped, Entry entry) {
        boolean all = dropped.stream().anyMatch(FileChunk::getIsChunkManifest);
        return entry.getChunksList().stream()
                .filter(chunk -> all || chunk.getIsChunkManifest())
                .toList();
    }

    /** Returns the id, offset and size of each chunk that is visible to readers. */
    private static List<List<Object>> visibleData(Entry entry) {
        return withoutHidden(entry).getChunksList().stream()
                .map(chunk -> List.of(identity(chunk), chunk.getOffset(), chunk.getSize()))
                .toList();
    }

    private static Object identity(FileChunk chunk) {
        return chunk.hasFid() ? chunk.getFid() : chunk.getFileId();
    }

    static boolean isGatewayObject(Entry entry) {
        return !entry.containsExtended(Expiry.VERSION_KEY)
                && entry.getExtendedMap().keySet().stream().anyMatch(key -> key.startsWith(GATEWAY_PREFIX));
    }

    private static long inode(EntryPath path, ByteString hardLinkId, long createdSeconds) {
        if (!hardLinkId.isEmpty()) return firstBytesOfMd5(hardLinkId.toByteArray());
        return firstBytesOfMd5(path.toString().getBytes(StandardCharsets.UTF_8)) + createdSeconds * INODE_STEP;
    }

    private static long firstBytesOfMd5(byte[] bytes) {
        return ByteBuffer.wrap(Md5.of(bytes)).getLong();
    }
}
