package dev.kelpfs.sftp;

import dev.kelpfs.client.KelpException;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.nio.FileSystemErrors;
import java.nio.file.FileSystemException;

/**
 * Translates server errors into {@code java.nio.file} exceptions, which the SSH library maps to status codes. The
 * messages tell the user what to do, without revealing server addresses or paths outside the user's home. Stateless.
 */
final class SftpErrors {
    private SftpErrors() {}

    /** Returns the translated server error that caused a failure, or the failure itself if there is none. */
    static Throwable find(Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof FilerException rejected) return FileSystemErrors.translate("", rejected);
            if (each instanceof KelpException rejected) return translate(rejected);
        }
        return failure;
    }

    /** Returns whether a failure's message is self-explanatory. If not, its cause must be logged on the server. */
    static boolean isExplained(Throwable failure) {
        return failure instanceof FileSystemException && failure.getCause() == null;
    }

    private static FileSystemException translate(KelpException rejected) {
        return FileSystemErrors.fault(
                "",
                switch (rejected.reason()) {
                    case NO_SPACE -> "no space left in the cluster";
                    case UNAVAILABLE -> "the storage servers are unreachable; try again later";
                    case OTHER -> "the data cannot be read or stored";
                },
                rejected);
    }
}
