package dev.kelpfs.sftp.user;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.SecretDirectories;
import dev.kelpfs.entry.SnapshotPaths;
import dev.kelpfs.nio.FilePermissions;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A user's permissions by directory; the deepest matching directory applies. A user with no configured permissions may
 * access everything except directories that hold secrets. Immutable.
 *
 * <p>Source: docs/sftp.md, Users.
 */
record PathPermissions(Map<EntryPath, Set<FilePermissions.Use>> byDirectory) implements FilePermissions {
    /**
     * Parses the permissions in a users file.
     *
     * @throws IllegalArgumentException for an unknown permission or an invalid path
     */
    static PathPermissions parse(Map<String, List<String>> permissions) {
        Map<EntryPath, Set<Use>> parsed = new TreeMap<>();
        permissions.forEach((path, names) -> {
            Set<Use> uses = EnumSet.noneOf(Use.class);
            names.forEach(name -> uses.addAll(uses(name)));
            if (!uses.isEmpty()) uses.add(Use.SEE);
            parsed.put(EntryPath.parse(path), uses);
        });
        return new PathPermissions(Map.copyOf(parsed));
    }

    private static Set<Use> uses(String permission) {
        return switch (permission) {
            case "*", "all", "admin" -> EnumSet.allOf(Use.class);
            case "read" -> EnumSet.of(Use.READ);
            case "write" -> EnumSet.of(Use.WRITE);
            case "readwrite" -> EnumSet.of(Use.READ, Use.WRITE);
            case "list" -> EnumSet.of(Use.LIST);
            case "delete" -> EnumSet.of(Use.DELETE);
            case "mkdir" -> EnumSet.of(Use.MAKE_DIRECTORY);
            case "traverse", "execute" -> EnumSet.of(Use.SEE);
            default ->
                throw new IllegalArgumentException(
                        "unknown permission \"" + permission + "\", expected read, write, readwrite,"
                                + " list, delete, mkdir, traverse, execute, admin or *");
        };
    }

    @Override
    public boolean allow(Use use, EntryPath path) {
        // A snapshot must not reveal what a rule for the live path hides.
        return isAllowed(use, path)
                && SnapshotPaths.candidates(path).stream()
                        .allMatch(snapshots -> isAllowed(use, SnapshotPaths.live(path, snapshots)));
    }

    private boolean isAllowed(Use use, EntryPath path) {
        boolean isSecret = SecretDirectories.contains(path);
        if (byDirectory.isEmpty()) return !isSecret;
        boolean isAncestor =
                use == Use.SEE && byDirectory.keySet().stream().anyMatch(directory -> directory.isBelow(path));
        return isAncestor
                || byDirectory.entrySet().stream()
                        .filter(each -> path.equals(each.getKey()) || path.isBelow(each.getKey()))
                        .max(Comparator.comparingInt(
                                each -> each.getKey().toString().length()))
                        .filter(each -> isSecret
                                ? each.getValue().containsAll(EnumSet.allOf(Use.class))
                                : each.getValue().contains(use))
                        .isPresent();
    }

    @Override
    public boolean allowTree(Use use, EntryPath path) {
        return allow(use, path)
                && SecretDirectories.below(path).stream().allMatch(secret -> allow(use, secret))
                && byDirectory.keySet().stream()
                        .filter(directory -> directory.isBelow(path))
                        .allMatch(directory -> allow(use, directory));
    }

    @Override
    public boolean allowNewPath(EntryPath from, EntryPath to) {
        boolean isTargetReadable = allow(Use.READ, to)
                || byDirectory.keySet().stream()
                        .anyMatch(directory -> directory.isBelow(to) && allow(Use.READ, directory));
        return !isTargetReadable || allowTree(Use.READ, from);
    }
}
