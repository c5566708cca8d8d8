package dev.kelpfs.filer.http;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.chunks.WrittenContent;
import dev.kelpfs.entry.ContentAttributes;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.time.Instant;
import java.util.Optional;

/**
 * Builds the entry that results from an upload. Has no side effects.
 *
 * @param owner the owner of new entries
 */
record EntryFactory(HttpSettings.Owner owner, Instant now) {
    /** Builds a new file entry with the given content, replacing any existing one. */
    Entry file(WrittenContent content, UploadMetadata file, UploadOptions options) {
        return Entry.newBuilder()
                .setAttributes(attributes(options.permissions())
                        .setMime(file.mime())
                        .setMd5(content.md5())
                        .setFileSize(content.bytes())
                        .setTtlSec(options.ttlSeconds()))
                .addAllChunks(content.chunks())
                .setContent(content.inline())
                .putAllExtended(file.headers())
                .build();
    }

    Entry directory(int permissions) {
        return Entry.newBuilder()
                .setIsDirectory(true)
                .setAttributes(attributes(EntryMode.DIRECTORY | permissions))
                .build();
    }

    /**
     * Returns the entry after appending the content or overwriting a range with it. The file keeps its type and
     * permissions, and is created if it is missing.
     *
     * @throws NamespaceException if the path is a directory or the file's content is stored inline
     */
    Entry withPartialWrite(
            EntryPath path, Optional<Entry> current, WrittenContent content, UploadMetadata file, UploadOptions options)
            throws NamespaceException {
        Entry existing = current.orElseGet(() -> file(WrittenContent.EMPTY, file, options));
        if (EntryMode.isDirectory(existing)) throw new NamespaceException(Reason.IS_DIRECTORY, path);
        if (!existing.getContent().isEmpty())
            throw new NamespaceException(Reason.INVALID, path + " has inline content");
        boolean outlivesData = existing.getAttributes().getTtlSec() == 0 && options.ttlSeconds() > 0;
        if (outlivesData || EntryContent.isRemoteOnly(existing)) {
            throw new NamespaceException(Reason.BUSY, path + " was replaced concurrently; retry the request");
        }
        long end = EntryContent.size(existing);
        // The newest chunk wins on overlap, so new chunks need a later timestamp than all existing chunks, even if the
        // clock went backwards.
        long newest = existing.getChunksList().stream()
                .mapToLong(FileChunk::getModifiedTsNs)
                .max()
                .orElse(0);
        Entry.Builder next = ContentAttributes.remove(existing.toBuilder()).putAllExtended(file.headers());
        for (FileChunk chunk : content.chunks()) {
            next.addChunks(chunk.toBuilder()
                    .setOffset(options.appends() ? end + chunk.getOffset() : chunk.getOffset())
                    .setModifiedTsNs(Math.max(chunk.getModifiedTsNs(), newest + 1)));
        }
        FuseAttributes.Builder attributes = next.getAttributesBuilder().clearMd5();
        attributes.setFileSize(Math.max(end, EntryContent.extent(next.getChunksList())));
        touch(attributes);
        return next.build();
    }

    /** Moves inline content into chunks. The entry is left unchanged if its content was modified concurrently. */
    static Optional<Entry> moveToChunks(Optional<Entry> current, ByteString inline, WrittenContent moved) {
        return current.map(entry -> entry.getContent().equals(inline)
                ? entry.toBuilder().clearContent().addAllChunks(moved.chunks()).build()
                : entry);
    }

    private FuseAttributes.Builder attributes(int mode) {
        FuseAttributes.Builder builder = FuseAttributes.newBuilder()
                .setFileMode(mode)
                .setUid(owner.uid())
                .setGid(owner.gid())
                .setCrtime(now.getEpochSecond());
        touch(builder);
        return builder;
    }

    private void touch(FuseAttributes.Builder attributes) {
        attributes
                .setMtime(now.getEpochSecond())
                .setMtimeNs(now.getNano())
                .setCtime(now.getEpochSecond())
                .setCtimeNs(now.getNano());
    }
}
