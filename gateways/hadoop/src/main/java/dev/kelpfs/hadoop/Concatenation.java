package dev.kelpfs.hadoop;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.EntryModification;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Atomically appends files to another file and deletes them. No data is copied. */
final class Concatenation {
    private final FileEdits edits;
    private final FilerClient client;
    private final String target;
    private final List<Part> parts = new ArrayList<>();

    /**
     * A source file to append.
     *
     * @param chunks the file's data chunks, with manifests expanded because their offsets are relative to the start of
     *     the source file
     * @param manifests the file's manifests, which are deleted after the concatenation
     */
    private record Part(String path, Entry file, List<FileChunk> chunks, List<FileChunk> manifests) {}

    private Concatenation(FileEdits edits, FilerClient client, String target) {
        this.edits = edits;
        this.client = client;
        this.target = target;
    }

    /**
     * Concatenates files. As on HDFS, they must all be in the same directory; this keeps the data in its own bucket's
     * collection, which is deleted with the bucket.
     *
     * @throws IOException if a file is missing, is open, is a directory, is in another directory or is listed twice, in
     *     which case nothing is changed
     */
    static void run(FileEdits edits, FilerClient client, String target, List<String> sources) throws IOException {
        Set<String> all = new HashSet<>(sources);
        all.add(target);
        if (sources.isEmpty() || all.size() <= sources.size()) {
            throw new IOException(
                    "expected one or more distinct source files other than " + target + ", got " + sources);
        }
        for (String path : sources) {
            if (!directory(path).equals(directory(target)))
                throw new IOException(path + " is not in the same directory as " + target);
        }
        Concatenation concatenation = new Concatenation(edits, client, target);
        for (String path : all) edits.convertToChunks(path);
        for (String path : sources) concatenation.parts.add(concatenation.part(path, edits.edit(path, same -> same)));
        concatenation.commit(all);
    }

    private static String directory(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    private Part part(String path, Entry file) throws IOException {
        Part part = new Part(path, file, new ArrayList<>(), new ArrayList<>());
        client.data()
                .visitChunks(file, chunk -> (chunk.getIsChunkManifest() ? part.manifests : part.chunks).add(chunk));
        return part;
    }

    private void commit(Set<String> paths) throws IOException {
        client.conditionally().transact(paths, changes -> {
            Entry targetFile = closed(FileEdits.find(changes, target), target);
            Entry.Builder extended = targetFile.toBuilder();
            long end = EntryContent.size(targetFile);
            for (Part part : parts) {
                Entry now = closed(FileEdits.find(changes, part.path), part.path);
                if (!now.equals(part.file))
                    throw new IOException(part.path + " was modified concurrently; nothing was appended to " + target);
                requireOwnData(part.path, now, targetFile);
                for (FileChunk chunk : part.chunks)
                    extended.addChunks(chunk.toBuilder().setOffset(chunk.getOffset() + end));
                end += EntryContent.size(now);
            }
            changes.put(target, EntryAttributes.resized(extended.build(), end, edits.nowMillis()));
            for (Part part : parts) changes.delete(part.path, true);
            return end;
        });
        List<FileChunk> unneeded =
                parts.stream().flatMap(part -> part.manifests.stream()).toList();
        if (unneeded.isEmpty()) return;
        // Sync first: with relaxed durability, a power loss could otherwise restore the sources without their
        // manifests.
        EntryModification sync =
                EntryModification.newBuilder().setPath(target).setDurable(true).build();
        if (client.conditionally().modify(sync).hasEntry()) client.data().discard(unneeded);
    }

    /**
     * Checks that a source file's chunks are safe to take over: they must not be shared with a hard link or have a
     * different TTL than the target.
     */
    private static void requireOwnData(String path, Entry file, Entry targetFile) throws IOException {
        if (!file.getHardLinkId().isEmpty())
            throw new IOException(path + " is a hard link, so its data is shared with other paths");
        if (file.getAttributes().getTtlSec() != targetFile.getAttributes().getTtlSec()) {
            throw new IOException(path + " has a different TTL than the target file");
        }
    }

    private static Entry closed(Entry file, String path) throws IOException {
        if (FileEdits.requireFile(file, path).containsExtended(EntryAttributes.WRITER_KEY)) {
            throw new IOException(path + " is open for writing; close it first");
        }
        return file;
    }
}
