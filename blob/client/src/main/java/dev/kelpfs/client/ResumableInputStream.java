package dev.kelpfs.client;

import dev.kelpfs.client.VolumeServerClient.Response;
import dev.kelpfs.core.BulkInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A response body that fails over to another replica mid-read. The new replica must serve the same content (same
 * checksum), starting at the next unread byte. Not thread-safe.
 *
 * <p>A server that detects corruption while sending a whole file aborts the transfer, so the bytes already returned may
 * be corrupt. Whole-file reads therefore restart from the beginning and verify those bytes against the new stream.
 */
final class ResumableInputStream extends BulkInputStream {
    private static final int MAX_RESUMPTIONS = 5;
    private static final int PIECE_BYTES = 64 << 10;

    /** Opens the rest of the file. */
    @FunctionalInterface
    interface Reopen {
        Optional<Response> from(ByteRange rest) throws KelpException;
    }

    private final Reopen reopen;
    private final String etag;
    private final long end;
    /** Running checksum of a whole-file read, or null for a range read. */
    private final @Nullable CRC32C checksum;

    private InputStream in;
    private long position;
    private int resumptions;
    private boolean closed;

    /**
     * Wraps a body.
     *
     * @param offset the offset in the file at which the body starts
     * @param bytes the body length; required for resuming
     * @param isEntireFile whether the body is the whole file
     * @param etag the content checksum; required for resuming
     */
    ResumableInputStream(
            InputStream in, long offset, OptionalLong bytes, boolean isEntireFile, String etag, Reopen reopen) {
        this.in = in;
        this.position = offset;
        this.end = bytes.isPresent() && !etag.isEmpty() ? offset + bytes.getAsLong() : -1;
        this.checksum = isEntireFile ? new CRC32C() : null;
        this.etag = etag;
        this.reopen = reopen;
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
        while (true) {
            try {
                int count = in.read(to, offset, length);
                if (count > 0) {
                    position += count;
                    if (checksum != null) checksum.update(to, offset, count);
                }
                return count;
            } catch (IOException e) {
                resume(e);
            }
        }
    }

    @Override
    public int available() throws IOException {
        return in.available();
    }

    @Override
    public void close() throws IOException {
        closed = true;
        in.close();
    }

    private void resume(IOException broken) throws IOException {
        boolean possible = end > position
                && !closed
                && resumptions < MAX_RESUMPTIONS
                && !Thread.currentThread().isInterrupted();
        if (!possible) throw broken;
        resumptions++;
        in.close();
        long from = checksum == null ? position : 0;
        Response rest;
        try {
            rest = reopen.from(ByteRange.of(from, end - from))
                    .orElseThrow(() -> new KelpException("the file was deleted"));
        } catch (KelpException e) {
            broken.addSuppressed(e);
            throw broken;
        }
        boolean startsThere = rest.status() == 206 ? FileInfoHeaders.offset(rest.headers()) == from : from == 0;
        boolean same = startsThere && rest.etag().equals(etag);
        if (!same) {
            rest.close();
            broken.addSuppressed(new KelpException("the other replica has different content"));
            throw broken;
        }
        in = rest.body();
        if (checksum != null) requireSameStart(checksum);
    }

    /**
     * Skips the prefix that was already returned to the caller, and verifies that its checksum matches on the new
     * stream.
     */
    private void requireSameStart(CRC32C before) throws IOException {
        CRC32C again = new CRC32C();
        byte[] piece = new byte[PIECE_BYTES];
        for (long remaining = position; remaining > 0; ) {
            int count;
            try {
                count = in.readNBytes(piece, 0, (int) Math.min(remaining, piece.length));
            } catch (IOException e) {
                resume(e);
                return;
            }
            if (count == 0)
                throw new IOException("the other replica has only " + (position - remaining) + " bytes of the file");
            again.update(piece, 0, count);
            remaining -= count;
        }
        if (again.getValue() != before.getValue()) {
            throw new IOException("the server that aborted the transfer had sent corrupt data; read the file again");
        }
    }
}
