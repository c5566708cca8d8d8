package dev.kelpfs.mount.filer;

import dev.kelpfs.client.KelpException;
import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.fs.EncryptedContentException;
import dev.kelpfs.mount.kernel.Errno;
import dev.kelpfs.mount.kernel.ErrnoException;
import dev.kelpfs.mount.kernel.StaleNodeException;
import java.io.IOException;
import java.util.Set;

/** Maps filer errors to errno values. Stateless. */
public final class Failures {
    private Failures() {}

    /** Returns the errno for a failure, or EIO if nothing more specific applies. */
    public static int errno(Throwable failure) {
        return switch (failure) {
            case ErrnoException known -> known.errno();
            case StaleNodeException stale -> Errno.ESTALE;
            case EncryptedContentException encrypted -> Errno.EACCES;
            case EntryPathException invalid -> invalid.isTooLong() ? Errno.ENAMETOOLONG : Errno.EINVAL;
            case FilerException rejected ->
                switch (rejected.reason()) {
                    case NOT_FOUND -> Errno.ENOENT;
                    case ALREADY_EXISTS -> Errno.EEXIST;
                    case IS_DIRECTORY -> Errno.EISDIR;
                    case IS_FILE -> Errno.ENOTDIR;
                    case NOT_EMPTY -> Errno.ENOTEMPTY;
                    case NAME_TOO_LONG -> Errno.ENAMETOOLONG;
                    case READ_ONLY -> Errno.EROFS;
                    case WRITE_ONCE -> Errno.EPERM;
                    case NOT_PERMITTED -> Errno.EACCES;
                    case QUOTA_EXCEEDED -> Errno.EDQUOT;
                    case CROSS_BUCKET -> Errno.EXDEV;
                    case BUSY -> Errno.EBUSY;
                    case NO_SPACE -> Errno.ENOSPC;
                    case PRECONDITION_FAILED, REJECTED, UNREACHABLE, OUTCOME_UNKNOWN -> Errno.EIO;
                };
            default -> Errno.EIO;
        };
    }

    /** Returns whether a change that failed may succeed later, or may already have taken effect. */
    public static boolean isTransient(IOException failure) {
        if (failure instanceof FilerException rejected)
            return !rejected.changedNothing() || rejected.reason() == Reason.BUSY || isOutage(rejected);
        return errno(failure) == Errno.EIO;
    }

    /** Returns whether a failure lies with the cluster rather than with one file, so that other changes would fail too. */
    public static boolean isOutage(Throwable failure) {
        return switch (failure) {
            case FilerException rejected ->
                Set.of(Reason.UNREACHABLE, Reason.OUTCOME_UNKNOWN, Reason.NO_SPACE)
                        .contains(rejected.reason());
            case KelpException _ -> true;
            default -> failure.getCause() != null && isOutage(failure.getCause());
        };
    }
}
