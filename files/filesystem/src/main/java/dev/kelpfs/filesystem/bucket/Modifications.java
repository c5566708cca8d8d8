package dev.kelpfs.filesystem.bucket;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.ContentCommit;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.chunks.WriteSpec.Place;
import dev.kelpfs.chunks.WrittenContent;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.data.FileWriter;
import dev.kelpfs.filesystem.data.ManifestWriter;
import dev.kelpfs.fs.ModifiedEntry;
import dev.kelpfs.namespace.Changes;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.namespace.Written;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.ContentPiece;
import dev.kelpfs.wire.kelp.EntryModification;
import dev.kelpfs.wire.kelp.EntryOutcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Applies partial updates to entries, which is how every open file is committed, whether over gRPC or from a gateway in
 * the filer's process. Calls block. Thread-safe.
 *
 * <p>Source: docs/protocol/filer.md, Conditional changes.
 */
public record Modifications(BucketFiles namespace, ManifestWriter manifestWriter, FileWriter files) {
    /** Returns the response to a modification. */
    public static EntryOutcome outcome(Entry entry) {
        return EntryOutcome.newBuilder().setEntry(ChunkIds.withText(entry)).build();
    }

    /** Applies a modification and returns the new entry. */
    public Entry modify(EntryPath path, EntryModification request) throws NamespaceException, IOException {
        List<FileChunk> stored = new ArrayList<>();
        try {
            return modify(path, request, stored);
        } finally {
            // The list is non-empty only if the request failed before the commit was attempted.
            files.discard(stored);
        }
    }

    /**
     * Applies the modification.
     *
     * @param stored receives the chunks stored for the request
     */
    private Entry modify(EntryPath path, EntryModification request, List<FileChunk> stored)
            throws NamespaceException, IOException {
        // Fail fast before storing any data. The check is repeated when the chunks are added to the entry.
        Entry seen = target(namespace.find(path), path, request);

        // An upload may create the file, so its data lives as long as that of any new file at the path.
        Ttl ttl = request.hasCreated()
                ? namespace.stored().dataTtl(path)
                : Ttl.covering(Math.max(0, seen.getAttributes().getTtlSec()));
        Optional<List<FileChunk>> rearranged = rearranged(path, seen, request, ttl, stored);
        List<FileChunk> added = new ArrayList<>(request.getChunksList());
        for (ContentPiece piece : request.getPiecesList()) {
            if (!piece.getContent().isEmpty()) added.add(store(path, seen, ttl, piece, stored));
        }
        Written written = commit(
                stored,
                _ -> namespace.edit(
                        path,
                        current -> {
                            Entry file = target(current, path, request);
                            if (!needsRearranging(file, request)) {
                                if (rearranged.isEmpty()) return ModifiedEntry.of(file, request, added);
                            } else if (rearranged.isPresent() && hasSameData(file, seen)) {
                                Entry.Builder chunked =
                                        file.toBuilder().clearContent().clearChunks();
                                return ModifiedEntry.of(
                                        chunked.addAllChunks(rearranged.get()).build(), request, added);
                            }
                            throw new NamespaceException(Reason.BUSY, path + " was replaced concurrently; try again");
                        },
                        options(request),
                        new Draft(request.getDraft(), request.getStaysOpen())));
        manifestWriter.written(path, written.entry());
        if (request.getDurable() && written.event().isEmpty())
            namespace.change(List.of(path), changes -> syncUnchanged(changes, path));
        return written.entry();
    }

    private static WriteOptions options(EntryModification request) {
        WriteOptions options = WriteOptions.DEFAULT.from(
                new Origin(request.getSignaturesList(), false).withId(request.getId(), Modifications::outcome));
        if (!request.hasCreated()) options = options.withoutParents();
        if (request.getComplete()) options = options.complete();
        return request.getDurable() ? options.durably() : options;
    }

    /**
     * Returns the entry that a request modifies.
     *
     * @throws NamespaceException if the request does not apply to what is at the path
     */
    private static Entry target(Optional<Entry> current, EntryPath path, EntryModification request)
            throws NamespaceException {
        if (current.isEmpty() && request.hasCreated())
            return Entry.newBuilder().setAttributes(request.getCreated()).build();
        Entry entry = current.orElseThrow(() -> new NamespaceException(Reason.NOT_FOUND, path));
        long inode = entry.getAttributes().getInode();
        if (request.getInode() != 0 && inode != 0 && request.getInode() != inode)
            throw new NamespaceException(Reason.NOT_FOUND, path + " now refers to a different file");
        if (!request.getWriter().isEmpty()
                && !request.getWriter().equals(entry.getExtendedMap().get(ModifiedEntry.WRITER_KEY)))
            throw new NamespaceException(
                    Reason.PRECONDITION_FAILED, path + " was taken over by another writer or closed by another client");
        if (!request.getContentDigest().isEmpty()
                && !request.getContentDigest().equals(ModifiedEntry.contentDigest(entry)))
            throw new NamespaceException(Reason.PRECONDITION_FAILED, path + " was changed by another client");
        if (ModifiedEntry.changesData(request) && EntryMode.isDirectory(entry))
            throw new NamespaceException(Reason.IS_DIRECTORY, path + " is a directory");
        if (keepsData(request) && EntryContent.isRemoteOnly(entry))
            throw new NamespaceException(
                    Reason.INVALID, "content of " + path + " is in remote storage; fetch it first (remote.cache)");
        return entry;
    }

    private static boolean keepsData(EntryModification request) {
        return ModifiedEntry.changesData(request) && !ModifiedEntry.dropsContent(request);
    }

    /** Returns whether the data is in a form that the request cannot change: inline, or in a manifest that it cuts. */
    private static boolean needsRearranging(Entry file, EntryModification request) {
        return keepsData(request)
                && (!file.getContent().isEmpty()
                        || (request.hasCutTo()
                                && file.getChunksList().stream().anyMatch(chunk -> isCut(chunk, request))));
    }

    private static boolean isCut(FileChunk chunk, EntryModification request) {
        return chunk.getIsChunkManifest()
                && chunk.getOffset() < request.getCutTo()
                && request.getCutTo() < chunk.getOffset() + chunk.getSize();
    }

    /** Returns the same content as plain chunks if that is necessary. It needs volume servers, so no lock may be held. */
    private Optional<List<FileChunk>> rearranged(
            EntryPath path, Entry file, EntryModification request, Ttl ttl, List<FileChunk> stored)
            throws NamespaceException, IOException {
        if (!needsRearranging(file, request)) return Optional.empty();
        List<FileChunk> plain = new ArrayList<>();
        for (FileChunk chunk : file.getChunksList())
            plain.addAll(isCut(chunk, request) ? files.listedIn(chunk) : List.of(chunk));
        if (!file.getContent().isEmpty())
            plain.add(store(
                    path,
                    file,
                    ttl,
                    ContentPiece.newBuilder()
                            .setContent(namespace.inlineContent(file))
                            .build(),
                    stored));
        return Optional.of(plain);
    }

    private static boolean hasSameData(Entry one, Entry other) {
        return one.getContent().equals(other.getContent())
                && ChunkIds.toNumeric(one)
                        .getChunksList()
                        .equals(ChunkIds.toNumeric(other).getChunksList());
    }

    /**
     * Runs the commit, taking ownership of the chunks and clearing {@code stored}. The chunks are deleted only if the
     * commit definitely failed.
     */
    private Written commit(List<FileChunk> stored, ContentCommit.Step<WrittenContent, Written, NamespaceException> step)
            throws NamespaceException, IOException {
        WrittenContent content = new WrittenContent(
                stored, stored.stream().mapToLong(FileChunk::getSize).sum(), ByteString.EMPTY);
        stored.clear();
        return ContentCommit.run(content, unused -> files.discard(unused.chunks()), prepared -> prepared, step);
    }

    /** Rewrites the unchanged entry with fsync, which also makes earlier writes durable. */
    private static Entry syncUnchanged(Changes changes, EntryPath path) throws NamespaceException, IOException {
        Entry file = changes.find(path).orElseThrow(() -> new NamespaceException(Reason.NOT_FOUND, path));
        return changes.create(path, file, WriteOptions.DEFAULT.withSameContent().durably());
    }

    /** Stores a piece as one chunk, uncompressed because a volume server would inflate all of it for every range read. */
    private FileChunk store(EntryPath path, Entry file, Ttl ttl, ContentPiece piece, List<FileChunk> stored)
            throws IOException {
        WriteSpec spec = WriteSpec.of(
                        WriteSpec.NOT_COMPRESSED, piece.getContent().size())
                .at(piece.getOffset())
                .modified(piece.getModifiedTsNs())
                .withTtl(ttl)
                .withSync(piece.getSynced() ? Optional.of(true) : Optional.empty())
                .placed(new Place("", piece.getReplication(), "", "", "", ""));
        FileChunk chunk = files.store(path, piece.getContent().toByteArray(), spec.within(file));
        stored.add(chunk);
        return chunk;
    }
}
