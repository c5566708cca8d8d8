package dev.kelpfs.sftp.tree;

import dev.kelpfs.wire.filer.FuseAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.security.Principal;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Converts an attribute change, named as in the SSH library, into an entry update. Stateless. */
final class AttributeChange {
    private static final int PERMISSIONS = 0777;

    private AttributeChange() {}

    /**
     * Returns the update for an attribute.
     *
     * @throws IllegalArgumentException if the attribute cannot be set
     */
    static UnaryOperator<FuseAttributes.Builder> of(String name, Object value) {
        return switch (name) {
            case "permissions" -> {
                int bits = TreeAttributes.bits(permissions(value));
                yield attributes -> attributes.setFileMode((attributes.getFileMode() & ~PERMISSIONS) | bits);
            }
            case "lastModifiedTime" -> {
                Instant time = ((FileTime) value).toInstant();
                yield attributes -> attributes.setMtime(time.getEpochSecond()).setMtimeNs(time.getNano());
            }
            case "lastAccessTime" -> {
                Instant time = ((FileTime) value).toInstant();
                yield attributes -> attributes.setAtime(time.getEpochSecond()).setAtimeNs(time.getNano());
            }
            case "creationTime" -> {
                Instant time = ((FileTime) value).toInstant();
                yield attributes -> attributes.setCrtime(time.getEpochSecond()).setCrtimeNs(time.getNano());
            }
            case "uid", "owner" -> {
                int uid = number(value);
                yield attributes -> attributes.setUid(uid);
            }
            case "gid", "group" -> {
                int gid = number(value);
                yield attributes -> attributes.setGid(gid);
            }
            default -> throw new IllegalArgumentException("attribute " + name + " cannot be set");
        };
    }

    static Set<PosixFilePermission> permissions(Object value) {
        Set<PosixFilePermission> permissions = EnumSet.noneOf(PosixFilePermission.class);
        for (Object each : (Set<?>) value) permissions.add((PosixFilePermission) each);
        return permissions;
    }

    /** Parses an owner or group, which must be numeric because the filer stores no names. */
    private static int number(Object value) {
        return value instanceof Number number
                ? number.intValue()
                : Integer.parseUnsignedInt(
                        value instanceof Principal principal ? principal.getName() : String.valueOf(value));
    }
}
