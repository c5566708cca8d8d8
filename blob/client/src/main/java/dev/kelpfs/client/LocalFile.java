package dev.kelpfs.client;

import dev.kelpfs.core.BulkFilterStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;

/**
 * A local file to upload. Its length is read once: data appended later is ignored, and the upload fails if the file
 * shrinks.
 */
record LocalFile(Path path, long bytes, Instant modified) implements Content.Repeatable {
    static LocalFile of(Path path) throws KelpException {
        try {
            if (Files.isDirectory(path)) throw new KelpException(path + " is a directory, expected a file");
            return new LocalFile(
                    path, Files.size(path), Files.getLastModifiedTime(path).toInstant());
        } catch (NoSuchFileException e) {
            throw new KelpException("no such file: " + path, e);
        } catch (KelpException e) {
            throw e;
        } catch (IOException e) {
            throw new KelpException("cannot read " + path + ": " + e, e);
        }
    }

    @Override
    public InputStream open(long offset) throws IOException {
        FileChannel channel = FileChannel.open(path, StandardOpenOption.READ);
        try {
            channel.position(offset);
            return new LimitedStream(Channels.newInputStream(channel), bytes - offset);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Limits a stream to a number of bytes. */
    private static final class LimitedStream extends BulkFilterStream {
        private long remaining;

        LimitedStream(InputStream in, long bytes) {
            super(in);
            this.remaining = bytes;
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            if (remaining == 0) return -1;
            int count = in.read(to, offset, (int) Math.min(length, remaining));
            if (count > 0) remaining -= count;
            return count;
        }
    }
}
