package dev.kelpfs.namespace;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.chunks.VisibleChunks;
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
 * Normalizes the entries that clients send before they are stored. Pure. Source: docs/protocol/filer.md, Entries,
 * Directories and buckets.
 */
final class EntryRules {
    private static final String GATEWAY_PREFIX = "Seaweed-X-Amz-";
    private static final int PERMISSIONS = 0777;
    private static final int APPENDED_FILE_MODE = 0644;
    /** Difference of the inodes of two files that were created under the same path one second apart. */
    private static final long INODE_STEP = 37;

    private EntryRules() {}

    /**
     * Returns the form in which an entry is stored: with the name from its path, and all derived fields.
     *
     * @param current the existing entry; its inode and creation time are kept. But a new file that expires gets a creation time of its own,
     *     because its time to live counts from then: with the time of the old file it could expire at once
     * @param ttlSeconds its TTL; 0 for none
     * @throws NamespaceException if a file would become a directory or a directory a file
     */
    static Entry accept(EntryPath path, Entry sent, Optional<Entry> current, int ttlSeconds, long nowSeconds)
            throws NamespaceException {
        boolean directory = EntryMode.isDirectory(sent);
        if (current.isPresent() && EntryMode.isDirectory(current.get()) != directory) {
            throw new NamespaceException(directory ? Reason.IS_FILE : Reason.IS_DIRECTORY, path);
        }
        requireChunkIds(path, sent, current);
        Entry.Builder entry = ChunkIds.inNumbers(sent).toBuilder().setName(path.name()).setIsDirectory(directory);
        FuseAttributes.Builder attributes = entry.getAttributesBuilder().setTtlSec(ttlSeconds);
        if (current.isPresent()) {
            FuseAttributes known = current.get().getAttributes();
            attributes.setInode(known.getInode());
            boolean isNew = attributes.getTtlSec() > 0 && !sharesData(current.get(), entry);
            if (!isNew) attributes.setCrtime(known.getCrtime());
        } else if (attributes.getInode() == 0) {
            attributes.setInode(inode(path, entry.getHardLinkId(), attributes.getCrtime()));
        }
        if (attributes.getCtime() == 0) attributes.setCtime(attributes.getMtime()).setCtimeNs(attributes.getMtimeNs());
        if (attributes.getAtime() == 0) attributes.setAtime(attributes.getMtime()).setAtimeNs(attributes.getMtimeNs());
        if (attributes.getMime().equals("application/octet-stream")) attributes.clearMime();
        if (attributes.getTtlSec() > 0 && attributes.getCrtime() == 0) attributes.setCrtime(nowSeconds);
        if (!directory && !entry.hasRemoteEntry()) attributes.setFileSize(size(sent));
        if (attributes.getTtlSec() != 0 && isGatewayObject(sent)) {
            entry.putExtended(Expiry.GATEWAY_MARKER, ByteString.copyFromUtf8("true"));
        }
        return entry.build();
    }

    /** Refuses new chunks with an invalid file id: the file could never be read. Chunks that are stored already may stay. */
    private static void requireChunkIds(EntryPath path, Entry sent, Optional<Entry> current) throws NamespaceException {
        for (FileChunk chunk : sent.getChunksList()) {
            if (ChunkIds.of(chunk).isPresent() || current.filter(entry -> entry.getChunksList().contains(chunk)).isPresent()) continue;
            throw new NamespaceException(Reason.INVALID, path + " has a chunk with invalid file id \"" + chunk.getFileId() + "\"; expected an id such as 3,01637037d6");
        }
    }

    /** Whether a new state of a file has chunks of the old one. */
    static boolean sharesData(Entry current, EntryOrBuilder next) {
        if (current.getChunksCount() == 0) return false;
        Set<Object> known = current.getChunksList().stream().map(EntryRules::identity).collect(Collectors.toSet());
        return next.getChunksList().stream().map(EntryRules::identity).anyMatch(known::contains);
    }

    /** Returns the file with these chunks appended, in the order of the list. */
    static Entry appended(EntryPath path, Optional<Entry> current, List<FileChunk> chunks, long nowSeconds) throws NamespaceException {
        Entry file = current.orElseGet(() -> Entry.newBuilder()
                .setAttributes(FuseAttributes.newBuilder().setFileMode(APPENDED_FILE_MODE).setCrtime(nowSeconds)).build());
        if (EntryMode.isDirectory(file)) throw new NamespaceException(Reason.IS_DIRECTORY, path);
        if (!file.getContent().isEmpty()) {
            throw new NamespaceException(Reason.INVALID, path + " has inline content; rewrite the whole file");
        }
        if (EntryContent.isRemoteOnly(file)) {
            throw new NamespaceException(Reason.INVALID, "content of " + path + " is in remote storage; fetch it first (remote.cache)");
        }
        Entry.Builder longer = ContentAttributes.remove(file.toBuilder());
        long end = size(file);
        for (FileChunk chunk : chunks) {
            longer.addChunks(chunk.toBuilder().setOffset(end));
            end += chunk.getSize();
        }
        return longer.setAttributes(file.getAttributes().toBuilder()
                .setFileSize(end).setMtime(nowSeconds).setMtimeNs(0).setCtime(nowSeconds).setCtimeNs(0).clearMd5()).build();
    }

    /** The size of a file: the end of its last chunk or of its content, not the size that the client sent. */
    static long size(Entry entry) {
        return Math.max(EntryContent.size(entry), entry.getContent().size());
    }

    /** A parent directory for a new entry: it has the same owner and permissions, plus execute permission. */
    static Entry parentOf(Entry child, EntryPath path, long nowSeconds) {
        FuseAttributes like = child.getAttributes();
        return Entry.newBuilder().setName(path.name()).setIsDirectory(true)
                .setAttributes(FuseAttributes.newBuilder()
                        .setFileMode(EntryMode.DIRECTORY | EntryMode.SEARCHABLE | (like.getFileMode() & PERMISSIONS))
                        .setUid(like.getUid()).setGid(like.getGid())
                        .setUserName(like.getUserName()).addAllGroupName(like.getGroupNameList())
                        .setMtime(nowSeconds).setCrtime(nowSeconds).setCtime(nowSeconds).setAtime(nowSeconds)
                        .setInode(inode(path, ByteString.EMPTY, nowSeconds)))
                .build();
    }

    /** Turns a file into a directory, because an entry is stored below it. It keeps its data. */
    static Entry asDirectory(Entry file) {
        FuseAttributes attributes = file.getAttributes();
        return file.toBuilder().setIsDirectory(true)
                .setAttributes(attributes.toBuilder().setTtlSec(0)
                        .setFileMode(attributes.getFileMode() | EntryMode.DIRECTORY | EntryMode.SEARCHABLE))
                .build();
    }

    /** The entry without chunks that are hidden by later ones. */
    static Entry withoutHidden(Entry entry) {
        if (entry.getChunksCount() < 2) return entry;
        Set<FileChunk> hidden = Collections.newSetFromMap(new IdentityHashMap<>());
        hidden.addAll(VisibleChunks.hidden(entry.getChunksList()));
        if (hidden.isEmpty()) return entry;
        return entry.toBuilder().clearChunks()
                .addAllChunks(entry.getChunksList().stream().filter(chunk -> !hidden.contains(chunk)).toList()).build();
    }

    /** Filters out the chunks that an entry still has. */
    static List<FileChunk> dropped(List<FileChunk> chunks, Entry entry) {
        if (chunks.isEmpty()) return List.of();
        Set<Object> known = new HashSet<>();
        for (FileChunk chunk : entry.getChunksList()) known.add(identity(chunk));
        return chunks.stream().filter(chunk -> known.add(identity(chunk))).toList();
    }

    /**
     * The chunks to compare with dropped ones before those are deleted. With manifests, the old entry may refer to a
     * chunk directly and the new one through a manifest, or the other way round.
     */
    static List<FileChunk> keptBeside(List<FileChunk> dropped, Entry entry) {
        boolean all = dropped.stream().anyMatch(FileChunk::getIsChunkManifest);
        return entry.getChunksList().stream().filter(chunk -> all || chunk.getIsChunkManifest()).toList();
    }

    /** Which data a reader of the file gets, and where. */
    static List<List<Object>> visibleData(Entry entry) {
        return withoutHidden(entry).getChunksList().stream()
                .map(chunk -> List.of(identity(chunk), chunk.getOffset(), chunk.getSize())).toList();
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
