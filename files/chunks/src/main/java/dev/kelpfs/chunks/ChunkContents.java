package dev.kelpfs.chunks;

import dev.kelpfs.core.ExpectedChunk;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Reads, decrypts and decompresses individual chunks. Thread-safe. */
final class ChunkContents {
    /**
     * Allowance for a stored chunk being larger than its declared size. Chunks are compressed only if that makes them
     * smaller, so this is enough for the gzip header and trailer.
     */
    private static final int SLACK_BYTES = 1 << 10;

    private static final int MAX_ENCRYPTED_BYTES = 256 << 20;

    private final ChunkStore store;

    ChunkContents(ChunkStore store) {
        this.store = store;
    }

    /**
     * Returns the memory needed to open a chunk. This is 0 except for encrypted chunks, which must be read in full.
     *
     * @throws IOException if the chunk is too large to read in full
     */
    static long memoryFor(FileChunk chunk) throws IOException {
        if (chunk.getCipherKey().isEmpty()) return 0;
        boolean fits = chunk.getSize() >= 0 && chunk.getSize() <= MAX_ENCRYPTED_BYTES;
        if (!fits) {
            throw new IOException("encrypted chunk " + chunk.getFileId() + " has a declared size of "
                    + Long.toUnsignedString(chunk.getSize()) + " bytes; the limit is " + MAX_ENCRYPTED_BYTES);
        }
        // Space for both the ciphertext and the plaintext.
        return 2 * chunk.getSize();
    }

    /**
     * Opens a byte range of a chunk.
     *
     * @param length at least 1
     * @param reservation a reservation of {@link #memoryFor} bytes; closed along with the stream, or by this method on
     *     failure
     */
    InputStream open(FileChunk chunk, long offset, long length, ChunkMemory.Reservation reservation)
            throws IOException {
        boolean handedOver = false;
        try {
            InputStream in = chunk.getCipherKey().isEmpty()
                    ? store.open(idOf(chunk), ChunkStore.expected(chunk), offset, length)
                    : decrypted(chunk, offset, length);
            handedOver = true;
            return new ReleasingStream(in, reservation);
        } finally {
            if (!handedOver) reservation.close();
        }
    }

    /** A stream that releases its memory reservation when closed. */
    private static final class ReleasingStream extends FilterInputStream {
        private final ChunkMemory.Reservation reservation;

        ReleasingStream(InputStream in, ChunkMemory.Reservation reservation) {
            super(in);
            this.reservation = reservation;
        }

        @Override
        public void close() throws IOException {
            try (reservation) {
                super.close();
            }
        }
    }

    /** Reads an entire chunk of unknown length. */
    byte[] readAll(FileChunk chunk, int maxBytes) throws IOException {
        byte[] stored = read(idOf(chunk), maxBytes);
        byte[] content = chunk.getCipherKey().isEmpty() ? stored : decode(chunk, stored, maxBytes + 1);
        if (content.length > maxBytes)
            throw new IOException("chunk " + chunk.getFileId() + " inflates to more than " + maxBytes + " bytes");
        return content;
    }

    private InputStream decrypted(FileChunk chunk, long offset, long length) throws IOException {
        // The stored chunk is longer than declared if its file was truncated.
        byte[] content = decode(chunk, read(idOf(chunk), MAX_ENCRYPTED_BYTES + SLACK_BYTES), (int) chunk.getSize());
        int from = (int) Math.min(offset, content.length);
        return new ByteArrayInputStream(content, from, (int) Math.min(length, content.length - from));
    }

    private static byte[] decode(FileChunk chunk, byte[] stored, int maxBytes) throws IOException {
        try {
            byte[] content = ChunkCipher.decrypt(stored, chunk.getCipherKey().toByteArray());
            return chunk.getIsCompressed() ? Compression.inflate(content, maxBytes) : content;
        } catch (IOException e) {
            throw new IOException("failed to decrypt chunk " + chunk.getFileId() + ": " + e.getMessage(), e);
        }
    }

    private byte[] read(FileId id, int maxBytes) throws IOException {
        try (InputStream in = store.open(id, ExpectedChunk.UNKNOWN, 0, maxBytes + 1L)) {
            byte[] stored = in.readNBytes(maxBytes + 1);
            if (stored.length > maxBytes)
                throw new IOException("chunk " + id + " is larger than " + maxBytes + " bytes");
            return stored;
        }
    }

    private static FileId idOf(FileChunk chunk) throws IOException {
        return ChunkIds.of(chunk)
                .orElseThrow(() -> new IOException("\"" + chunk.getFileId() + "\" is not a valid chunk id"));
    }
}
