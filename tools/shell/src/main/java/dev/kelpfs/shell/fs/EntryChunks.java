package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.admin.files.FileRewrites;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/** Replaces the chunks of files that may be read or modified concurrently. */
final class EntryChunks {
    private EntryChunks() {}

    /**
     * Copies chunks to other volumes, then updates the entry to point at the copies, after which the filer deletes the
     * old data.
     *
     * @param target returns a chunk's destination volume, or empty to leave the chunk in place. Called once per chunk,
     *     including manifests and the chunks that they list
     * @return the number of chunks moved; empty if the file's data was modified concurrently, in which case nothing is
     *     changed
     */
    static OptionalInt move(
            FilerClient filer, String directory, Entry entry, Function<FileChunk, Optional<VolumeId>> target)
            throws IOException {
        ChunkCopier copier = new ChunkCopier(filer.data(), EntryWalk.join(directory, entry.getName()), target);
        List<FileChunk> chunks;
        try {
            chunks = copier.copy(entry.getChunksList());
        } catch (IOException e) {
            filer.data().discard(copier.stored());
            throw e;
        }
        boolean isMoved = copier.stored().isEmpty() || replace(filer, directory, entry, chunks, copier.stored());
        return isMoved ? OptionalInt.of(copier.stored().size()) : OptionalInt.empty();
    }

    /**
     * Updates an entry with new chunks. The filer deletes the chunks that are no longer referenced.
     *
     * @param stored chunks stored for this update; deleted if the update is not applied
     * @return false if the file's data was modified concurrently, in which case nothing is changed
     */
    static boolean replace(
            FilerClient filer, String directory, Entry entry, List<FileChunk> chunks, List<FileChunk> stored)
            throws IOException {
        AtomicBoolean isSent = new AtomicBoolean();
        try {
            boolean isReplaced = FileRewrites.apply(filer, List.of(), directory, entry, current -> {
                isSent.set(true);
                return Optional.of(
                        current.toBuilder().clearChunks().addAllChunks(chunks).build());
            });
            if (!isSent.get()) filer.data().discard(stored);
            return isReplaced;
        } catch (FilerException e) {
            // Discard the new chunks only if the update definitely failed: after a lost response or a store error, the
            // entry may reference them.
            if (e.changedNothing()) filer.data().discard(stored);
            if (e.reason() == FilerException.Reason.PRECONDITION_FAILED) return false;
            throw e;
        }
    }
}
