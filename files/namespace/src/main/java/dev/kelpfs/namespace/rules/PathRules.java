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
 * The settings of all paths. Immutable; every method is pure. A rule applies to every path that starts with its prefix,
 * as text; all matching rules are merged, and longer prefixes override shorter ones. Source: docs/protocol/filer.md,
 * Path rules.
 */
public final class PathRules {
    /** The file that holds the rules. */
    public static final EntryPath FILE = EntryPath.parse("/etc/seaweedfs/filer.conf");
    public static final PathRules NONE = new PathRules(List.of(), true);

    private final List<PathConf> shortestFirst;
    private final boolean isKnown;

    /** For a file with rules that cannot be read or understood: some of them may forbid what would be written. */
    public static PathRules readOnly() {
        return new PathRules(List.of(PathConf.newBuilder().setLocationPrefix("/").setReadOnly(true).build()), false);
    }

    private PathRules(List<PathConf> rules, boolean isKnown) {
        this.isKnown = isKnown;
        this.shortestFirst = rules.stream().sorted(Comparator.comparingInt((PathConf rule) -> rule.getLocationPrefix().length())).toList();
    }

    /** @throws InvalidProtocolBufferException if this is not valid JSON of rules, or has an unknown key */
    public static PathRules parse(String json) throws InvalidProtocolBufferException {
        if (json.isBlank()) return NONE;
        FilerConf.Builder rules = FilerConf.newBuilder();
        JsonFormat.parser().merge(json, rules);
        // Files of version 0 could not distinguish {@code false} from a missing value.
        if (rules.getVersion() == 0) {
            rules.getLocationsBuilderList().forEach(rule -> {
                if (!rule.getWorm()) rule.clearWorm();
            });
        }
        return new PathRules(rules.getLocationsList(), true);
    }

    /** What is read-only, and why if no rule says so; for messages. @param rule that of the path */
    public String whatIsReadOnly(PathConf rule) {
        return isKnown ? rule.getLocationPrefix()
                : "all paths, because the rules in " + FILE + " cannot be read; see the filer log for details";
    }

    /** The merged rule of a path. Its prefix is that of the longest matching rule. The file with the rules can always be replaced. */
    public PathConf at(EntryPath path) {
        PathConf merged = at(path.toString());
        // Or nobody could take a rule back, and with a time to live all rules would end.
        return path.equals(FILE) ? merged.toBuilder().clearReadOnly().clearWorm().clearTtl().clearMaxFileNameLength().build() : merged;
    }

    private PathConf at(String path) {
        PathConf merged = PathConf.getDefaultInstance();
        for (PathConf rule : shortestFirst) {
            if (path.startsWith(rule.getLocationPrefix())) merged = merge(merged, rule);
        }
        return merged;
    }

    /** Whether files can have another time to live at one path, or below it, than at the other. */
    public boolean mayDiffer(EntryPath one, EntryPath other) {
        if (shortestFirst.stream().allMatch(rule -> rule.getTtl().isEmpty())) return false;
        boolean isBelow = shortestFirst.stream().anyMatch(rule -> !rule.getTtl().isEmpty()
                && (rule.getLocationPrefix().startsWith(one + "/") || rule.getLocationPrefix().startsWith(other + "/")));
        return isBelow || !at(one).getTtl().equals(at(other).getTtl());
    }

    /** Whether a rule stores data in this collection. */
    public boolean hasCollection(String name) {
        return shortestFirst.stream().anyMatch(rule -> rule.getCollection().equals(name));
    }

    /**
     * The longer prefix overrides the shorter one, except that it cannot switch off read-only, sync, or the protection of chunks from
     * deletion.
     */
    private static PathConf merge(PathConf wide, PathConf narrow) {
        return wide.toBuilder().mergeFrom(narrow)
                .setReadOnly(wide.getReadOnly() || narrow.getReadOnly())
                .setFsync(wide.getFsync() || narrow.getFsync())
                .setDisableChunkDeletion(wide.getDisableChunkDeletion() || narrow.getDisableChunkDeletion())
                .build();
    }

    /** Whether an entry is write-once (WORM) and its retention has not ended, so that it must not be changed now. */
    public boolean isWriteOnce(EntryPath path, Entry entry, long nowSeconds) {
        return entry.getWormEnforcedAtTsNs() != 0 && !shortestFirst.isEmpty() && isWriteOnce(at(path), entry, nowSeconds);
    }

    /**
     * Whether some rule makes a protected file write-once, wherever it holds. For files with several names: nobody knows the paths of all,
     * and each rule can be that of one of them.
     */
    public boolean isWriteOnceAnywhere(Entry entry, long nowSeconds) {
        return entry.getWormEnforcedAtTsNs() != 0
                && shortestFirst.stream().anyMatch(rule -> isWriteOnce(at(rule.getLocationPrefix()), entry, nowSeconds));
    }

    private static boolean isWriteOnce(PathConf rule, Entry entry, long nowSeconds) {
        long begin = entry.getWormEnforcedAtTsNs() / EpochNanos.PER_SECOND;
        boolean isFresh = entry.getWormEnforcedAtTsNs() == modifiedNanos(entry) && nowSeconds < begin + rule.getWormGracePeriodSeconds();
        long seconds = rule.getWormRetentionTimeSeconds();
        return rule.getWorm() && !isFresh && (seconds == 0 || begin + seconds > nowSeconds);
    }

    /** The file as it is write-once from then on, without a grace period. */
    public static Entry protectedSince(Entry file, long epochSeconds) {
        return file.toBuilder().setWormEnforcedAtTsNs(epochSeconds * EpochNanos.PER_SECOND).build();
    }

    /** The time of the last change of a file, in nanoseconds since 1970. */
    public static long modifiedNanos(Entry file) {
        return EpochNanos.of(file.getAttributes().getMtime(), file.getAttributes().getMtimeNs());
    }

    /** Whether a rule makes files below this path write-once, so that each has to be checked before they are moved or deleted. */
    public boolean mayProtectBelow(EntryPath path) {
        return isAnyBelow(path, PathConf::getWorm);
    }

    /** Whether a rule may refuse files that come below this path with their directory, so that each has to be checked. */
    public boolean mayRefuseBelow(EntryPath path) {
        return isAnyBelow(path, rule -> rule.getWorm() || rule.getReadOnly());
    }

    private boolean isAnyBelow(EntryPath path, Predicate<PathConf> kind) {
        String directory = path.isRoot() ? "/" : path + "/";
        return shortestFirst.stream().anyMatch(rule -> kind.test(rule)
                && (rule.getLocationPrefix().startsWith(directory) || directory.startsWith(rule.getLocationPrefix())));
    }
}
