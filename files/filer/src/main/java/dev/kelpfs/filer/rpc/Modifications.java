package dev.kelpfs.filer.rpc;

import static dev.kelpfs.filer.rpc.CallCompletion.require;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.ContentCommit;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.chunks.WrittenContent;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.data.FileWriter;
import dev.kelpfs.filesystem.data.ManifestWriter;
import dev.kelpfs.namespace.Changes;
import dev.kelpfs.namespace.Namespace;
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
import io.grpc.StatusException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Applies partial updates to entries. Handlers may block. Thread-safe. Source: docs/protocol/filer.md, Conditional
 * changes.
 */
record Modifications(Namespace namespace, ManifestWriter manifestWriter, FileWriter files) {
    private static final int MAX_PIECE_BYTES = 256 << 10;

    EntryOutcome modify(EntryModification request) throws StatusException, IOException {
        EntryPath path = EntryPath.parse(request.getPath());
        CallDetails.checked(request.getId());
        int bytes = request.getPiecesList().stream()
                .mapToInt(piece -> piece.getContent().size())
                .sum();
        require(bytes <= MAX_PIECE_BYTES, "content pieces (at most " + MAX_PIECE_BYTES + " bytes in total)");
        List<FileChunk> stored = new ArrayList<>();
        try {
            return modified(modify(path, request, stored));
        } catch (NamespaceException e) {
            return EntryOutcome.newBuilder()
                    .setRefusal(EntryTransaction.kind(e))
                    .setReason(String.valueOf(e.getMessage()))
                    .build();
        } finally {
            // The list is non-empty only if the request failed before the commit was attempted.
            files.discard(stored);
        }
    }

    private static EntryOutcome modified(Entry entry) {
        return EntryOutcome.newBuilder().setEntry(ChunkIds.withText(entry)).build();
    }

    /**
     * Applies the modification.
     *
     * @param stored receives the chunks stored for the request
     */
    private Entry modify(EntryPath path, EntryModification request, List<FileChunk> stored)
            throws NamespaceException, IOException {
        boolean changesData = ModifiedEntry.changesData(request);
        Entry seen = namespace.find(path).orElseThrow(() -> new NamespaceException(Reason.NOT_FOUND, path));
        List<FileChunk> inlineChunks = new ArrayList<>();
        if (changesData) {
            namespace.requireNoVersions(path);
            if (EntryContent.isRemoteOnly(seen)) {
                throw new NamespaceException(
                        Reason.INVALID, "content of " + path + " is in remote storage; fetch it first (remote.cache)");
            }
            // Fail fast before storing any data. The check is repeated when the chunks are added to the entry.
            ModifiedEntry.of(seen.toBuilder().clearContent().build(), request, List.of());
            Ttl ttl = Ttl.covering(Math.max(0, seen.getAttributes().getTtlSec()));
            boolean dropsAll = request.hasCutTo() && request.getCutTo() == 0;
            if (!seen.getContent().isEmpty() && !dropsAll) {
                inlineChunks.add(store(
                        path,
                        ttl,
                        ContentPiece.newBuilder().setContent(seen.getContent()).build()));
                stored.addAll(inlineChunks);
            }
            for (ContentPiece piece : request.getPiecesList()) {
                if (!piece.getContent().isEmpty()) stored.add(store(path, ttl, piece));
            }
        }
        List<FileChunk> added = new ArrayList<>(request.getChunksList());
        added.addAll(stored.subList(inlineChunks.size(), stored.size()));
        WriteOptions options = WriteOptions.DEFAULT
                .withoutParents()
                .from(new Origin(request.getSignaturesList(), false).withId(request.getId(), Modifications::modified));
        Written written = commit(
                stored,
                _ -> namespace.edit(
                        path,
                        current -> {
                            Entry file = current.orElseThrow(() -> new NamespaceException(Reason.NOT_FOUND, path));
                            if (!changesData) return ModifiedEntry.of(file, request, added);
                            if (!file.getContent().equals(seen.getContent())) {
                                throw new NamespaceException(
                                        Reason.BUSY, path + " was replaced concurrently; try again");
                            }
                            return ModifiedEntry.of(
                                    file.toBuilder()
                                            .clearContent()
                                            .addAllChunks(inlineChunks)
                                            .build(),
                                    request,
                                    added);
                        },
                        request.getDurable() ? options.durably() : options));
        manifestWriter.written(path, written.entry());
        if (request.getDurable() && written.event().isEmpty())
            return namespace.change(List.of(path), changes -> syncUnchanged(changes, path));
        return written.entry();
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

    private FileChunk store(EntryPath path, Ttl ttl, ContentPiece piece) throws IOException {
        return files.store(path, piece.getContent(), EntriesService.writeSpec(piece, ttl));
    }
}
