package dev.kelpfs.hadoop;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.Transaction;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Modifies existing files and directories. Every change appears atomic to other clients. Thread-safe. */
final class FileEdits {
    private static final int MAX_ATTEMPTS = 20;

    private final Filer filer;
    private final FilerClient client;
    private final InstantSource clock;

    FileEdits(Filer filer, FilerClient client, InstantSource clock) {
        this.clock = clock;
        this.filer = filer;
        this.client = client;
    }

    /** Computes the new entry from the current one. May be called more than once. */
    @FunctionalInterface
    interface Edit {
        Entry apply(Entry current) throws IOException;
    }

    /**
     * Modifies an entry. The entry is locked during the edit, so the edit must not block.
     *
     * @return the resulting entry
     * @throws FileNotFoundException if the entry does not exist
     */
    Entry edit(String path, Edit edit) throws IOException {
        if (path.equals("/")) throw new IOException("cannot change the attributes of /");
        return client.conditionally().transact(List.of(path), changes -> {
            Entry current = find(changes, path);
            Entry changed = edit.apply(current);
            if (!changed.equals(current)) changes.put(path, changed);
            return changed;
        });
    }

    /**
     * Like {@link #edit}, but for an edit that stores data. It runs without a lock and is retried if the entry was
     * modified concurrently.
     */
    private void rewrite(String path, Edit edit) throws IOException {
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            Entry current = edit(path, same -> same);
            Entry changed = edit.apply(current);
            AtomicBoolean isUnchanged = new AtomicBoolean();
            try {
                edit(path, now -> {
                    isUnchanged.set(now.equals(current));
                    return isUnchanged.get() ? changed : now;
                });
            } catch (FilerException e) {
                if (e.changedNothing()) discardNew(changed, current);
                throw e;
            }
            if (isUnchanged.get()) return;
            discardNew(changed, current);
        }
        throw new IOException("cannot modify " + path + ": too many concurrent writes");
    }

    private void discardNew(Entry changed, Entry current) throws IOException {
        List<FileChunk> stored = new ArrayList<>(changed.getChunksList());
        stored.removeAll(current.getChunksList());
        if (!stored.isEmpty()) client.data().discard(stored);
    }

    /**
     * Opens a file for appending by an exclusive writer, fencing off any others.
     *
     * @return the file's entry
     */
    Entry append(String path, ByteString writer) throws IOException {
        convertToChunks(path);
        return edit(path, current -> EntryAttributes.openedBy(writer, requireFile(current, path)));
    }

    /** Converts inline or remote-only content into chunks, which is required before more chunks can be added. */
    void convertToChunks(String path) throws IOException {
        Entry file = filer.readable(path, requireFile(filer.find(path).orElseThrow(() -> missing(path)), path));
        if (file.getContent().isEmpty()) return;
        rewrite(
                path,
                current -> current.getContent().isEmpty()
                        ? current
                        : current.toBuilder()
                                .clearContent()
                                .addChunks(
                                        filer.store(path, current.getContent().toByteArray(), 0, true))
                                .build());
    }

    /** Returns the current time, for timestamping changes. */
    long nowMillis() {
        return clock.millis();
    }

    /**
     * Truncates a file. If the new end falls inside a chunk, the retained part of that chunk is rewritten as a new
     * chunk.
     */
    void truncate(String path, long length) throws IOException {
        convertToChunks(path);
        rewrite(path, file -> {
            long size = EntryContent.size(file);
            if (length < 0 || length > size) {
                throw new IOException("cannot truncate " + path + " (" + size + " bytes) to " + length + " bytes");
            }
            Entry.Builder truncated = file.toBuilder().clearChunks().removeExtended(EntryAttributes.WRITER_KEY);
            long start = length;
            for (FileChunk chunk : expandedChunks(file, length)) {
                if (chunk.getOffset() + chunk.getSize() <= length) truncated.addChunks(chunk);
                else start = Math.min(start, chunk.getOffset());
            }
            truncated.addAllChunks(filer.copy(path, file, start, length, true));
            return EntryAttributes.resized(truncated.build(), length, nowMillis());
        });
    }

    /** Returns a file's chunks, expanding any manifest that straddles the given offset. */
    private List<FileChunk> expandedChunks(Entry file, long end) throws IOException {
        List<FileChunk> chunks = new ArrayList<>(file.getChunksList());
        for (int i = 0; i < chunks.size(); ) {
            FileChunk chunk = chunks.get(i);
            boolean isCut =
                    chunk.getIsChunkManifest() && chunk.getOffset() < end && chunk.getOffset() + chunk.getSize() > end;
            if (isCut) chunks.addAll(client.data().listedIn(chunks.remove(i)));
            else i++;
        }
        return chunks;
    }

    static Entry find(Transaction changes, String path) throws IOException {
        return changes.find(path).orElseThrow(() -> missing(path));
    }

    static Entry requireFile(Entry entry, Object path) throws FileNotFoundException {
        if (EntryMode.isDirectory(entry)) throw new FileNotFoundException("Path is not a file: " + path);
        return entry;
    }

    private static FileNotFoundException missing(String path) {
        return new FileNotFoundException("File does not exist: " + path);
    }
}
