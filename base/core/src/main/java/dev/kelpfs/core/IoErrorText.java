package dev.kelpfs.core;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Objects;

/**
 * Formats I/O errors for users. The message of a {@code FileSystemException} is often just the path, so the reason has
 * to be derived from the exception type.
 */
public final class IoErrorText {
    private IoErrorText() {}

    /**
     * Returns a user-facing description of an error.
     *
     * @param failed an {@link IOException}, or an {@link UncheckedIOException} wrapping one
     */
    public static String of(Exception failed) {
        Throwable cause = failed instanceof UncheckedIOException ? Objects.requireNonNull(failed.getCause()) : failed;
        String message = cause.getMessage() == null ? cause.toString() : cause.getMessage();
        if (!(cause instanceof FileSystemException file) || file.getReason() != null) return message;
        if (file instanceof NoSuchFileException) return message + ": no such file or directory";
        if (file instanceof AccessDeniedException) return message + ": permission denied";
        if (file instanceof FileAlreadyExistsException) return message + ": file exists";
        if (file instanceof DirectoryNotEmptyException) return message + ": directory not empty";
        return file instanceof NotDirectoryException ? message + ": not a directory" : message;
    }
}
