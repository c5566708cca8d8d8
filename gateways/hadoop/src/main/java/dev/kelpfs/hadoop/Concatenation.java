package dev.kelpfs.hadoop;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.ContentAttributes;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.WriteAttributes;
import dev.kelpfs.fs.ModifiedEntry;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Atomically appends files to another file and deletes them. No data is copied. */
final class Concatenation {
    private final Filer filer;
    private final EntryPath target;
    private final List<Part> parts = new ArrayList<>();

    /**
     * A source file to append.
     *
     * @param chunks the file's data chunks, with manifests expanded because their offsets are relative to the start of
     *     the source file
     * @param manifests the file's manifests, which are deleted after the concatenation
     */
    private record Part(EntryPath path, Entry file, List<FileChunk> chunks, List<FileChunk> manifests) {}

    private Concatenation(Filer filer, EntryPath target) {
        this.filer = filer;
        this.target = target;
    }

    /**
     * Concatenates files. As on HDFS, they must all be in the same directory; this keeps the data in its own bucket's
     * collection, which is deleted with the bucket.
     *
     * @throws IOException if a file is missing, is open, is a directory, is in another directory or is listed twice, in
     *     which case nothing is changed
     */
    static void run(Filer filer, EntryPath target, List<EntryPath> sources) throws IOException {
        Set<EntryPath> all = new HashSet<>(sources);
        all.add(target);
        if (sources.isEmpty() || all.size() <= sources.size()) {
            throw new IOException(
                    "expected one or more distinct source files other than " + target + ", got " + sources);
        }
        for (EntryPath path : sources) {
            if (!path.parent().equals(target.parent()))
                throw new IOException(path + " is not in the same directory as " + target);
        }
        Concatenation concatenation = new Concatenation(filer, target);
        for (EntryPath path : all) filer.chunked(path, filer.file(path));
        for (EntryPath path : sources)
            concatenation.parts.add(concatenation.part(
                    path, filer.change(List.of(path), changes -> Filer.existing(changes.find(path), path))));
        concatenation.commit(all);
    }

    private Part part(EntryPath path, Entry file) throws IOException {
        Part part = new Part(path, file, new ArrayList<>(), new ArrayList<>());
        filer.client()
                .data()
                .visitChunks(file, chunk -> (chunk.getIsChunkManifest() ? part.manifests : part.chunks).add(chunk));
        return part;
    }

    private void commit(Set<EntryPath> paths) throws IOException {
        filer.change(paths, changes -> {
            Entry targetFile = closed(Filer.existing(changes.find(target), target), target);
            Entry.Builder extended = ContentAttributes.remove(targetFile.toBuilder());
            long end = EntryContent.size(targetFile);
            for (Part part : parts) {
                Entry now = closed(Filer.existing(changes.find(part.path), part.path), part.path);
                if (!now.equals(part.file))
                    throw new IOException(part.path + " was modified concurrently; nothing was appended to " + target);
                requireOwnData(part.path, now, targetFile);
                for (FileChunk chunk : part.chunks)
                    extended.addChunks(chunk.toBuilder().setOffset(chunk.getOffset() + end));
                end += EntryContent.size(now);
            }
            extended.getAttributesBuilder().setFileSize(end).clearMd5();
            changes.put(
                    target,
                    EntryAttributes.withTimes(
                            extended.build(), filer.writes().clock().millis(), -1));
            for (Part part : parts) {
                // The filer must release the manifests itself, because a snapshot or the retention window may need
                // them.
                if (!part.manifests.isEmpty() && !WriteAttributes.isRetained(part.file))
                    changes.put(
                            part.path,
                            part.file.toBuilder()
                                    .clearChunks()
                                    .addAllChunks(part.chunks)
                                    .build());
                changes.deleteKeepingData(part.path);
            }
            return end;
        });
    }

    /**
     * Checks that a source file's chunks are safe to take over: they must not be shared with a hard link or have a
     * different TTL than the target.
     */
    private static void requireOwnData(EntryPath path, Entry file, Entry targetFile) throws IOException {
        if (!file.getHardLinkId().isEmpty())
            throw new IOException(path + " is a hard link, so its data is shared with other paths");
        if (file.getAttributes().getTtlSec() != targetFile.getAttributes().getTtlSec()) {
            throw new IOException(path + " has a different TTL than the target file");
        }
    }

    private static Entry closed(Entry file, EntryPath path) throws IOException {
        if (Filer.requireFile(file, path).containsExtended(ModifiedEntry.WRITER_KEY)) {
            throw new IOException(path + " is open for writing; close it first");
        }
        return file;
    }
}
