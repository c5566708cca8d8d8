package dev.kelpfs.fs;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.chunks.VisibleChunks;
import dev.kelpfs.chunks.VisibleChunks.Extent;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.WriteAttributes;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.EntryModification;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reads ranges of an entry whose chunks may lie on top of inline content, as in an open file. Thread-safe. */
final class StoredBytes {
    private static final int COPY_BUFFER_BYTES = 64 << 10;

    private final FileApi files;
    private final Supplier<EntryPath> path;
    private final Supplier<Entry> committed;
    /** What the filers have made of a draft, once its chunks have turned out to be gone. */
    private volatile Optional<Entry> finished = Optional.empty();

    /**
     * Creates a reader for one open file.
     *
     * @param committed returns the file's entry without its uncommitted changes
     */
    StoredBytes(FileApi files, Supplier<EntryPath> path, Supplier<Entry> committed) {
        this.files = files;
        this.path = path;
        this.committed = committed;
    }

    /** Fills a buffer with the bytes from an offset. Those past the file's data are zeros. */
    void read(Entry stored, long offset, ByteBuffer to) throws IOException {
        if (!stored.containsExtended(WriteAttributes.ENCRYPTION)) {
            readAsIs(stored, offset, to);
            return;
        }
        int start = to.position();
        Optional<Entry> known = finished.filter(file -> isFinishedForm(file, stored));
        try {
            readAsIs(known.map(file -> rebased(stored, file)).orElse(stored), offset, to);
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            // The filers encrypt an idle draft, and delete its old chunks.
            Entry file = files.find(path.get())
                    .filter(now -> known.isEmpty() && isFinishedForm(now, stored))
                    .orElseThrow(() -> e);
            finished = Optional.of(file);
            readAsIs(rebased(stored, file), offset, to.position(start));
        }
    }

    private boolean isFinishedForm(Entry file, Entry draft) {
        return EntryContent.isEncryptedByGateway(file)
                && isSameWrite(file, draft)
                && isSameWrite(committed.get(), draft);
    }

    private static boolean isSameWrite(Entry one, Entry other) {
        return Objects.equals(
                one.getExtendedMap().get(WriteAttributes.ID),
                other.getExtendedMap().get(WriteAttributes.ID));
    }

    /** Lays the uncommitted truncation and chunks of a draft over its finished form. */
    private Entry rebased(Entry draft, Entry file) {
        Entry base = committed.get();
        if (!base.containsExtended(WriteAttributes.ENCRYPTION)) return file;
        Set<Optional<FileId>> ids =
                base.getChunksList().stream().map(ChunkIds::of).collect(Collectors.toSet());
        List<FileChunk> kept = new ArrayList<>();
        List<FileChunk> added = new ArrayList<>();
        for (FileChunk chunk : draft.getChunksList()) (ids.contains(ChunkIds.of(chunk)) ? kept : added).add(chunk);
        return ModifiedEntry.of(file, EntryModification.newBuilder().setCutTo(EntryContent.extent(kept)), added);
    }

    private void readAsIs(Entry stored, long offset, ByteBuffer to) throws IOException {
        ByteBuffer range = to.slice();
        ByteString inline = stored.getContent();
        readChunks(
                inline.isEmpty()
                        ? stored
                        : stored.toBuilder().clearContent().clearRemoteEntry().build(),
                offset,
                to);
        long end = Math.min(inline.size(), offset + range.limit());
        if (offset >= end) return;
        if (EntryContent.isEncryptedInline(stored)) {
            try (InputStream in = files.open(stored, 0, inline.size())) {
                inline = ByteString.readFrom(in);
            }
        }
        // Inline content shows wherever no chunk covers it.
        long at = offset;
        for (Extent covered : VisibleChunks.between(stored.getChunksList(), offset, end)) {
            inline.substring((int) at, (int) covered.start()).copyTo(range.position((int) (at - offset)));
            at = covered.end();
        }
        inline.substring((int) at, (int) end).copyTo(range.position((int) (at - offset)));
    }

    private void readChunks(Entry stored, long offset, ByteBuffer to) throws IOException {
        try (InputStream in = files.open(stored, offset, to.remaining())) {
            byte[] piece = new byte[Math.min(COPY_BUFFER_BYTES, to.remaining())];
            while (to.hasRemaining()) {
                int count = in.read(piece, 0, Math.min(piece.length, to.remaining()));
                if (count < 0)
                    throw new EOFException(stored.getName() + " is truncated: " + to.remaining() + " bytes missing");
                to.put(piece, 0, count);
            }
        }
    }
}
