package dev.kelpfs.namespace.rules;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FilerConf;
import dev.kelpfs.wire.filer.FilerConf.PathConf;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * The per-path settings. Immutable. A rule applies to every path that starts with its prefix, compared as text. All
 * matching rules are merged, with longer prefixes overriding shorter ones. Source: docs/protocol/filer.md, Path rules.
 */
public final class PathRules {
    /** The file that holds the rules. */
    public static final EntryPath FILE = EntryPath.parse("/etc/seaweedfs/filer.conf");

    public static final PathRules NONE = new PathRules(List.of(), true);

    private final List<PathConf> shortestFirst;
    private final boolean isLoaded;

    /** Returns rules that make every path read-only. Used to fail safe when the rules file cannot be read or parsed. */
    public static PathRules readOnly() {
        return new PathRules(
                List.of(PathConf.newBuilder()
                        .setLocationPrefix("/")
                        .setReadOnly(true)
                        .build()),
                false);
    }

    private PathRules(List<PathConf> rules, boolean isLoaded) {
        this.isLoaded = isLoaded;
        this.shortestFirst = rules.stream()
                .sorted(Comparator.comparingInt(
                        (PathConf rule) -> rule.getLocationPrefix().length()))
                .toList();
    }

    /**
     * Parses the rules file.
     *
     * @throws InvalidProtocolBufferException if it is not valid rules JSON or has an unknown key
     */
    public static PathRules parse(String json) throws InvalidProtocolBufferException {
        if (json.isBlank()) return NONE;
        FilerConf.Builder rules = FilerConf.newBuilder();
        JsonFormat.parser().merge(json, rules);
        // Version 0 files could not distinguish {@code false} from a missing value.
        if (rules.getVersion() == 0) {
            rules.getLocationsBuilderList().forEach(rule -> {
                if (!rule.getWorm()) rule.clearWorm();
            });
        }
        return new PathRules(rules.getLocationsList(), true);
    }

    /**
     * Returns the read-only path prefix for an error message, or an explanation if everything is read-only because the
     * rules could not be loaded.
     *
     * @param rule the path's rule
     */
    public String describeReadOnly(PathConf rule) {
        return isLoaded
                ? rule.getLocationPrefix()
                : "all paths, because the rules in " + FILE + " cannot be read; see the filer log for details";
    }

    /**
     * Returns the merged rule for a path, with the prefix of the longest matching rule. The rules file itself can
     * always be replaced.
     */
    public PathConf at(EntryPath path) {
        PathConf merged = at(path.toString());
        // Exempt the rules file itself: a read-only rule could otherwise never be removed, and a TTL would expire the
        // file.
        return path.equals(FILE)
                ? merged.toBuilder()
                        .clearReadOnly()
                        .clearWorm()
                        .clearTtl()
                        .clearMaxFileNameLength()
                        .build()
                : merged;
    }

    private PathConf at(String path) {
        PathConf merged = PathConf.getDefaultInstance();
        for (PathConf rule : shortestFirst) {
            if (path.startsWith(rule.getLocationPrefix())) merged = merge(merged, rule);
        }
        return merged;
    }

    /** Returns whether moving files between the two subtrees could change their TTL. */
    public boolean mayDiffer(EntryPath one, EntryPath other) {
        if (shortestFirst.stream().allMatch(rule -> rule.getTtl().isEmpty())) return false;
        boolean isBelow = shortestFirst.stream()
                .anyMatch(rule -> !rule.getTtl().isEmpty()
                        && (rule.getLocationPrefix().startsWith(one + "/")
                                || rule.getLocationPrefix().startsWith(other + "/")));
        return isBelow || !at(one).getTtl().equals(at(other).getTtl());
    }

    /** Returns whether any rule stores data in this collection. */
    public boolean hasCollection(String name) {
        return shortestFirst.stream().anyMatch(rule -> rule.getCollection().equals(name));
    }

    /**
     * Merges two rules. The longer prefix wins, except that it cannot turn off read-only, sync, or chunk deletion
     * protection.
     */
    private static PathConf merge(PathConf wide, PathConf narrow) {
        return wide.toBuilder()
                .mergeFrom(narrow)
                .setReadOnly(wide.getReadOnly() || narrow.getReadOnly())
                .setFsync(wide.getFsync() || narrow.getFsync())
                .setDisableChunkDeletion(wide.getDisableChunkDeletion() || narrow.getDisableChunkDeletion())
                .build();
    }

    /** Returns whether an entry is write-once (WORM) and still under retention, and so must not be modified now. */
    public boolean isWriteOnce(EntryPath path, Entry entry, long nowSeconds) {
        return entry.getWormEnforcedAtTsNs() != 0
                && !shortestFirst.isEmpty()
                && isWriteOnce(at(path), entry, nowSeconds);
    }

    /**
     * Returns whether any rule, regardless of its path, makes a protected file write-once. Used for hard-linked files,
     * whose full set of paths is unknown, so any rule might apply.
     */
    public boolean isWriteOnceAnywhere(Entry entry, long nowSeconds) {
        return entry.getWormEnforcedAtTsNs() != 0
                && shortestFirst.stream()
                        .anyMatch(rule -> isWriteOnce(at(rule.getLocationPrefix()), entry, nowSeconds));
    }

    private static boolean isWriteOnce(PathConf rule, Entry entry, long nowSeconds) {
        long begin = entry.getWormEnforcedAtTsNs() / EpochNanos.PER_SECOND;
        boolean isInGracePeriod = entry.getWormEnforcedAtTsNs() == modifiedNanos(entry)
                && nowSeconds < begin + rule.getWormGracePeriodSeconds();
        long seconds = rule.getWormRetentionTimeSeconds();
        return rule.getWorm() && !isInGracePeriod && (seconds == 0 || begin + seconds > nowSeconds);
    }

    /** Returns the file marked write-once from the given time, without a grace period. */
    public static Entry protectedSince(Entry file, long epochSeconds) {
        return file.toBuilder()
                .setWormEnforcedAtTsNs(epochSeconds * EpochNanos.PER_SECOND)
                .build();
    }

    /** Returns a file's modification time in nanoseconds since the epoch. */
    public static long modifiedNanos(Entry file) {
        return EpochNanos.of(
                file.getAttributes().getMtime(), file.getAttributes().getMtimeNs());
    }

    /**
     * Returns whether a write-once rule may apply below this path, in which case every file must be checked before a
     * move or delete.
     */
    public boolean mayProtectBelow(EntryPath path) {
        return isAnyBelow(path, PathConf::getWorm);
    }

    /**
     * Returns whether a write-once or read-only rule may apply below this path, in which case every file moved there
     * must be checked.
     */
    public boolean mayRejectBelow(EntryPath path) {
        return isAnyBelow(path, rule -> rule.getWorm() || rule.getReadOnly());
    }

    private boolean isAnyBelow(EntryPath path, Predicate<PathConf> kind) {
        String directory = path.isRoot() ? "/" : path + "/";
        return shortestFirst.stream()
                .anyMatch(rule -> kind.test(rule)
                        && (rule.getLocationPrefix().startsWith(directory)
                                || directory.startsWith(rule.getLocationPrefix())));
    }
}
