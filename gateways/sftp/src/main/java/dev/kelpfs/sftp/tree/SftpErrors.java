package dev.kelpfs.sftp.tree;

import dev.kelpfs.client.KelpException;
import dev.kelpfs.filerclient.FilerException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/**
 * Translates server errors into {@code java.nio.file} exceptions, which the SSH library maps to status codes. The
 * messages tell the user what to do, without revealing server addresses or paths outside the user's home. Stateless.
 */
public final class SftpErrors {
    private SftpErrors() {}

    /** Returns the translated server error that caused a failure, or the failure itself if there is none. */
    public static Throwable find(Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof FilerException rejected) return translate("", rejected);
            if (each instanceof KelpException rejected) return translate(rejected);
        }
        return failure;
    }

    /** Returns whether a failure's message is self-explanatory. If not, its cause must be logged on the server. */
    public static boolean isExplained(Throwable failure) {
        return failure instanceof FileSystemException && failure.getCause() == null;
    }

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
            case IS_FILE -> new FileSystemException(path, null, "not a directory");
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

    private static FileSystemException translate(KelpException rejected) {
        return fault(
                "",
                switch (rejected.reason()) {
                    case NO_SPACE -> "no space left in the cluster";
                    case UNAVAILABLE -> "the storage servers are unreachable; try again later";
                    case OTHER -> "the data cannot be read or stored";
                },
                rejected);
    }

    private static FileSystemException fault(String path, String reason, Exception cause) {
        FileSystemException fault = new FileSystemException(path, null, reason);
        fault.initCause(cause);
        return fault;
    }
}
