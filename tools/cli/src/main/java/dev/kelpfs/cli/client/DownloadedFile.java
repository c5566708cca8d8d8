package dev.kelpfs.cli.client;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.client.FileContent;
import dev.kelpfs.shell.command.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.UUID;

/** Writes a download to a temporary file and renames it into place once it is complete. */
final class DownloadedFile {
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
     * @param progress counts the bytes received
     */
    static void write(FileContent content, Path target, Progress progress) throws IOException {
        Path directory = requireNonNull(target.toAbsolutePath().getParent());
        // The file's permissions follow the user's umask, as for any other new file.
        Path partial = directory.resolve(".kelp-" + UUID.randomUUID() + ".part");
        try {
            long bytes = Files.copy(progress.reading(content.body()), partial);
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
}
