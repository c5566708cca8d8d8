package dev.kelpfs.mount.kernel;

import dev.kelpfs.core.EpochNanos;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The attribute changes in a SETATTR request; empty values are left unchanged.
 *
 * <pre>
 * 0 valid mask u32 | 8 handle u64 | 16 size u64 | 32 atime u64 | 40 mtime u64 | 48 ctime u64
 * | 56 atime, mtime and ctime nanoseconds, 3 u32 | 68 mode u32 | 76 uid u32 | 80 gid u32
 * </pre>
 *
 * <p>See {@code struct fuse_setattr_in}.
 *
 * @param mode the permissions, including the special bits
 * @param losesPrivileges whether to clear the setuid and setgid bits
 */
public record SetAttributes(
        OptionalInt mode,
        OptionalInt uid,
        OptionalInt gid,
        OptionalLong size,
        OptionalLong accessedNs,
        OptionalLong modifiedNs,
        boolean losesPrivileges) {
    private static final int MODE = 1;
    private static final int UID = 2;
    private static final int GID = 4;
    private static final int SIZE = 8;
    private static final int ACCESSED = 16;
    private static final int MODIFIED = 32;
    private static final int ACCESSED_NOW = 128;
    private static final int MODIFIED_NOW = 256;
    private static final int KILL_PRIVILEGES = 2048;
    private static final int PERMISSIONS = 07777;

    /**
     * Parses a request.
     *
     * @param nowNs the value to use where the request specifies the current time
     */
    public static SetAttributes of(FuseRequest request, long nowNs) {
        int validMask = request.intAt(0);
        return new SetAttributes(
                (validMask & MODE) == 0 ? OptionalInt.empty() : OptionalInt.of(request.intAt(68) & PERMISSIONS),
                (validMask & UID) == 0 ? OptionalInt.empty() : OptionalInt.of(request.intAt(76)),
                (validMask & GID) == 0 ? OptionalInt.empty() : OptionalInt.of(request.intAt(80)),
                (validMask & SIZE) == 0 ? OptionalLong.empty() : OptionalLong.of(request.longAt(16)),
                time(validMask, ACCESSED, ACCESSED_NOW, nowNs, request.longAt(32), request.intAt(56)),
                time(validMask, MODIFIED, MODIFIED_NOW, nowNs, request.longAt(40), request.intAt(60)),
                (validMask & KILL_PRIVILEGES) != 0);
    }

    private static OptionalLong time(int validMask, int given, int now, long nowNs, long seconds, int nanos) {
        if ((validMask & now) != 0) return OptionalLong.of(nowNs);
        return (validMask & given) == 0
                ? OptionalLong.empty()
                : OptionalLong.of(seconds * EpochNanos.PER_SECOND + nanos);
    }
}
