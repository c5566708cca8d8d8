package dev.kelpfs.sftp.user;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.SecretDirectories;
import dev.kelpfs.nio.FilePermissions;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A user's permissions by directory; the deepest matching directory applies. A user with no configured permissions may
 * access everything except directories that hold secrets. Immutable.
 *
 * <p>Source: docs/sftp.md, Users.
 *
 * @param withSnapshots the directories whose rule also lets the user read snapshots
 * @param live returns the live path that a path in a snapshot shows
 */
record PathPermissions(
        Map<EntryPath, Set<FilePermissions.Use>> byDirectory,
        Set<EntryPath> withSnapshots,
        Function<EntryPath, Optional<EntryPath>> live)
        implements FilePermissions {
    /**
     * Parses the permissions in a users file.
     *
     * @throws IllegalArgumentException for an unknown permission or an invalid path
     */
    static PathPermissions parse(Map<String, List<String>> permissions) {
        Map<EntryPath, Set<Use>> parsed = new TreeMap<>();
        Set<EntryPath> withSnapshots = new HashSet<>();
        permissions.forEach((path, names) -> {
            if (!Collections.disjoint(names, List.of("snapshot", "*", "all", "admin")))
                withSnapshots.add(EntryPath.parse(path));
            Set<Use> uses = EnumSet.noneOf(Use.class);
            names.forEach(name -> uses.addAll(uses(name)));
            if (!uses.isEmpty()) uses.add(Use.SEE);
            parsed.put(EntryPath.parse(path), uses);
        });
        return new PathPermissions(Map.copyOf(parsed), Set.copyOf(withSnapshots), _ -> Optional.empty());
    }

    /** Returns these permissions for a file system that may have snapshots. */
    PathPermissions withLivePaths(Function<EntryPath, Optional<EntryPath>> lookup) {
        return new PathPermissions(byDirectory, withSnapshots, lookup);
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
            case "snapshot" -> EnumSet.noneOf(Use.class);
            case "traverse", "execute" -> EnumSet.of(Use.SEE);
            default ->
                throw new IllegalArgumentException(
                        "unknown permission \"" + permission + "\", expected read, write, readwrite,"
                                + " list, delete, mkdir, traverse, execute, snapshot, admin or *");
        };
    }

    @Override
    public boolean allow(Use use, EntryPath path) {
        Optional<EntryPath> shown = byDirectory.isEmpty() ? Optional.empty() : live.apply(path);
        if (shown.isEmpty()) return isAllowed(use, path);
        // A rule for the snapshots themselves can only take permissions away.
        boolean hasOwnRule = rule(path).flatMap(live).isPresent();
        if (hasOwnRule && !isAllowed(use, path)) return false;
        // The way to a subdirectory with the permission stays visible.
        boolean isAncestor =
                use == Use.SEE && withSnapshots.stream().anyMatch(directory -> directory.isBelow(shown.get()));
        return isAllowed(use, shown.get())
                && (isAncestor
                        || rule(shown.get()).filter(withSnapshots::contains).isPresent());
    }

    /** Returns the deepest directory with a rule that covers a path. */
    private Optional<EntryPath> rule(EntryPath path) {
        return byDirectory.keySet().stream()
                .filter(path::isWithin)
                .max(Comparator.comparingInt(directory -> directory.toString().length()));
    }

    private boolean isAllowed(Use use, EntryPath path) {
        boolean isSecret = SecretDirectories.contains(path);
        if (byDirectory.isEmpty()) return !isSecret;
        boolean isAncestor =
                use == Use.SEE && byDirectory.keySet().stream().anyMatch(directory -> directory.isBelow(path));
        return isAncestor
                || rule(path)
                        .map(byDirectory::get)
                        .filter(uses -> isSecret ? uses.containsAll(EnumSet.allOf(Use.class)) : uses.contains(use))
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
