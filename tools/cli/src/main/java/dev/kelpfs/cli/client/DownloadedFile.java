package dev.kelpfs.cli.client;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.client.FileContent;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongConsumer;

/** Writes a download to a temporary file and renames it into place once it is complete. */
final class DownloadedFile {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int MAX_NAME_CHARS = 200;

    private DownloadedFile() {}

    /**
     * Returns a safe local file name: the last component of the untrusted stored name, or empty if that is unusable.
     */
    static Optional<String> safeName(String stored) {
        String base = stored.substring(Math.max(stored.lastIndexOf('/'), stored.lastIndexOf('\\')) + 1);
        boolean bad = base.isBlank()
                || base.equals(".")
                || base.equals("..")
                || base.length() > MAX_NAME_CHARS
                || base.chars().anyMatch(Character::isISOControl);
        return bad ? Optional.empty() : Optional.of(base);
    }

    /**
     * Writes the content to the target.
     *
     * @param progress called with the number of bytes received so far
     */
    static void write(FileContent content, Path target, LongConsumer progress) throws IOException {
        Path directory = requireNonNull(target.toAbsolutePath().getParent());
        // The file's permissions follow the user's umask, as for any other new file.
        Path partial = directory.resolve(".kelp-" + UUID.randomUUID() + ".part");
        try {
            long bytes = copy(content.body(), partial, progress);
            if (content.bytes().isPresent() && content.bytes().getAsLong() != bytes) {
                throw new IOException("expected " + content.bytes().getAsLong() + " bytes, got " + bytes);
            }
            if (content.info().modified().isPresent()) {
                Files.setLastModifiedTime(
                        partial, FileTime.from(content.info().modified().get()));
            }
            Files.move(partial, target, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private static long copy(InputStream in, Path to, LongConsumer progress) throws IOException {
        long bytes = 0;
        byte[] buffer = new byte[BUFFER_BYTES];
        try (OutputStream out = Files.newOutputStream(to, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                out.write(buffer, 0, count);
                bytes += count;
                progress.accept(bytes);
            }
        }
        return bytes;
    }
}
