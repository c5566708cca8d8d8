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

/** Describes I/O errors to people. The message of an exception about a file is often only the path, and its type tells the reason. */
public final class IoErrorText {
    private IoErrorText() {}

    /** @param failed an {@link IOException}, or an {@link UncheckedIOException} around one */
    public static String of(Exception failed) {
        Throwable known = failed instanceof UncheckedIOException ? Objects.requireNonNull(failed.getCause()) : failed;
        String message = known.getMessage() == null ? known.toString() : known.getMessage();
        if (!(known instanceof FileSystemException file) || file.getReason() != null) return message;
        if (file instanceof NoSuchFileException) return message + ": no such file or directory";
        if (file instanceof AccessDeniedException) return message + ": permission denied";
        if (file instanceof FileAlreadyExistsException) return message + ": file exists";
        if (file instanceof DirectoryNotEmptyException) return message + ": directory not empty";
        return file instanceof NotDirectoryException ? message + ": not a directory" : message;
    }
}
