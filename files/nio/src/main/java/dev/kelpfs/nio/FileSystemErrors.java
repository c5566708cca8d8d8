package dev.kelpfs.nio;

import dev.kelpfs.filerclient.FilerException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/**
 * Translates filer errors into {@code java.nio.file} exceptions. Their messages reveal no server addresses and no paths
 * outside the user's home; a server fault has the details in its cause. Stateless.
 */
public final class FileSystemErrors {
    private FileSystemErrors() {}

    /**
     * Translates a filer error.
     *
     * @param path the path as the user sees it; may be empty
     */
    public static FileSystemException translate(String path, FilerException rejected) {
        return switch (rejected.reason()) {
            case NOT_FOUND -> new NoSuchFileException(path);
            case ALREADY_EXISTS -> new FileAlreadyExistsException(path);
            case NOT_EMPTY -> new DirectoryNotEmptyException(path);
            case READ_ONLY ->
                new AccessDeniedException(path, null, "read-only: this location does not currently accept writes");
            case WRITE_ONCE ->
                new AccessDeniedException(
                        path, null, "write-once: the file cannot be changed until its retention period ends");
            case IS_DIRECTORY -> new FileSystemException(path, null, "is a directory");
            case IS_FILE -> new NotDirectoryException(path);
            case NOT_PERMITTED ->
                new AccessDeniedException(
                        path,
                        null,
                        "not permitted by the bucket: a reserved name, a hard link among versions, or a missing key");
            case QUOTA_EXCEEDED -> new FileSystemException(path, null, "bucket quota exceeded");
            case CROSS_BUCKET ->
                new AtomicMoveNotSupportedException(
                        path, null, "cannot rename or link across a bucket boundary; copy the file instead");
            case NAME_TOO_LONG -> new FileSystemException(path, null, "file name too long");
            case PRECONDITION_FAILED, BUSY ->
                new FileSystemException(path, null, "concurrent modification; try again shortly");
            case NO_SPACE -> fault(path, "no space left in the cluster", rejected);
            case UNREACHABLE -> fault(path, "the filer is unreachable; try again later", rejected);
            case OUTCOME_UNKNOWN ->
                fault(path, "the outcome is unknown; check whether it took effect before retrying", rejected);
            case REJECTED -> fault(path, "the filer rejected the request", rejected);
        };
    }

    /** Returns the exception for a failure that is not the user's fault. */
    public static FileSystemException fault(String path, String reason, Exception cause) {
        FileSystemException fault = new FileSystemException(path, null, reason);
        fault.initCause(cause);
        return fault;
    }
}
