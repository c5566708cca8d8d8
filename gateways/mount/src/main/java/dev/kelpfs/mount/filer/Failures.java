package dev.kelpfs.mount.filer;

import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.mount.kernel.Errno;
import dev.kelpfs.mount.kernel.ErrnoException;
import dev.kelpfs.mount.kernel.StaleNodeException;
import dev.kelpfs.wire.kelp.EntryOutcome;

/** Maps filer errors to errno values. Stateless. */
public final class Failures {
    private Failures() {}

    /** Returns the errno for a failure, or EIO if nothing more specific applies. */
    public static int errno(Throwable failure) {
        return switch (failure) {
            case ErrnoException known -> known.errno();
            case StaleNodeException stale -> Errno.ESTALE;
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
                    case BUSY -> Errno.EBUSY;
                    case NO_SPACE -> Errno.ENOSPC;
                    case PRECONDITION_FAILED, REJECTED, UNREACHABLE, OUTCOME_UNKNOWN -> Errno.EIO;
                };
            default -> Errno.EIO;
        };
    }

    /**
     * Returns the outcome if the change was accepted.
     *
     * @throws ErrnoException if the filer rejected the change
     */
    static EntryOutcome requireAccepted(EntryOutcome outcome) throws ErrnoException {
        int errno = switch (outcome.getRefusal()) {
            case ENTRY_ACCEPTED -> 0;
            case ENTRY_NOT_FOUND -> Errno.ENOENT;
            case ENTRY_EXISTS -> Errno.EEXIST;
            case ENTRY_IS_FILE -> Errno.ENOTDIR;
            case ENTRY_IS_DIRECTORY -> Errno.EISDIR;
            case ENTRY_NOT_EMPTY -> Errno.ENOTEMPTY;
            case ENTRY_NAME_TOO_LONG -> Errno.ENAMETOOLONG;
            case ENTRY_READ_ONLY -> Errno.EROFS;
            case ENTRY_WRITE_ONCE -> Errno.EPERM;
            case ENTRY_BUSY -> Errno.EBUSY;
            case ENTRY_HAS_OTHER_WRITER, ENTRY_REFUSED, UNRECOGNIZED -> Errno.EIO;
        };
        if (errno != 0) throw new ErrnoException(errno, outcome.getReason());
        return outcome;
    }
}
