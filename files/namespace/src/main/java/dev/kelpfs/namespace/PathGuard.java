package dev.kelpfs.namespace;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FilerConf.PathConf;
import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Checks changes against the path rules. Source: docs/protocol/filer.md, Path rules. */
final class PathGuard {
    /** Between the clocks of writers and of the filer. */
    private static final long MAX_SKEW_SECONDS = 60;
    private static final int WRITABLE = 0222;

    private final Supplier<PathRules> rules;
    private final BucketPaths buckets;

    PathGuard(Supplier<PathRules> rules, BucketPaths buckets) {
        this.rules = rules;
        this.buckets = buckets;
    }

    PathConf rule(EntryPath path) {
        return rules.get().at(path);
    }

    /**
     * Returns a complete file as it is stored. If a rule makes files write-once, the file gets the time of its last change, from which the
     * grace period and the retention count. A file that comes with another time of its own is protected from now on. A file with unchanged
     * content keeps its state.
     */
    Entry protect(PathConf rule, Optional<Entry> current, Entry file, long nowSeconds) {
        if (!rule.getWorm() || EntryMode.isDirectory(file)) return file;
        boolean isNew = current.isEmpty() || current.get().getWormEnforcedAtTsNs() != 0 || addsData(current, file)
                || EntryRules.size(current.get()) != EntryRules.size(file);
        if (!isNew) return file;
        long modified = file.getAttributes().getMtime();
        boolean isRecent = modified >= nowSeconds - rule.getWormGracePeriodSeconds() && modified <= nowSeconds + MAX_SKEW_SECONDS;
        return isRecent ? file.toBuilder().setWormEnforcedAtTsNs(PathRules.modifiedNanos(file)).build()
                : PathRules.protectedSince(file, nowSeconds);
    }

    /**
     * Protects a file under a write-once rule as soon as its permissions let nobody write to it. Programs protect files in this way
     * ({@code chmod a-w}) on other write-once storage, too.
     */
    static Entry protectReadOnly(PathConf rule, Optional<Entry> current, Entry next, long nowSeconds) {
        boolean wasWritable = current.isPresent() && (current.get().getAttributes().getFileMode() & WRITABLE) != 0;
        boolean isFinished = rule.getWorm() && !EntryMode.isDirectory(next) && next.getWormEnforcedAtTsNs() == 0
                && wasWritable && (next.getAttributes().getFileMode() & WRITABLE) == 0;
        return isFinished ? PathRules.protectedSince(next, nowSeconds) : next;
    }

    /**
     * Where no rule makes files write-once, a name neither protects the file that it shares with others, nor ends that.
     *
     * @param shared with the other names; empty if this is the first or only one
     */
    static Entry keepProtection(PathConf rule, Optional<Entry> shared, Entry next) {
        if (rule.getWorm() || next.getHardLinkCounter() <= 1) return next;
        return next.toBuilder().setWormEnforcedAtTsNs(shared.map(Entry::getWormEnforcedAtTsNs).orElse(0L)).build();
    }

    /** Whether a rule stores data in this collection. */
    boolean hasCollection(String name) {
        return rules.get().hasCollection(name);
    }

    /** @throws NamespaceException if this entry must not be written now */
    void requireWritable(EntryPath path, PathConf rule, Optional<Entry> current, Entry next, long nowSeconds) throws NamespaceException {
        if (current.isPresent()) {
            requireChangeable(path, current.get(), nowSeconds);
            // The metadata of a locked object may change; the S3 gateway has its own rules for it.
            boolean isLocked = ObjectLockRules.protects(current.get(), nowSeconds, true);
            if (isLocked && hasOtherData(current.get(), next)) throw NamespaceException.locked(path);
        }
        requireOneName(path, rule, current, next);
        int longest = rule.getMaxFileNameLength();
        if (longest > 0 && next.getNameBytes().size() > longest) {
            throw new NamespaceException(Reason.NAME_TOO_LONG, path.name() + "; the limit for this path is " + longest + " bytes");
        }
        // Who replaces a file may empty it first, and would be refused only then.
        boolean isChanged = current.isPresent() && !next.hasRemoteEntry() && hasOtherData(current.get(), next);
        if (rule.getReadOnly() && (isChanged || addsData(current, next))) {
            throw new NamespaceException(Reason.READ_ONLY, rules.get().whatIsReadOnly(rule));
        }
    }

    /**
     * A file that is write-once under one of its names must not be changed by another one.
     *
     * @param shared what the entry has in common with other names; empty if there are none
     */
    void requireShared(EntryPath path, Optional<Entry> shared, Entry next, long nowSeconds) throws NamespaceException {
        if (shared.isEmpty() || !HardLinks.changes(shared.get(), next)) return;
        if (rules.get().isWriteOnceAnywhere(shared.get(), nowSeconds)) {
            throw new NamespaceException(Reason.WRITE_ONCE,
                    path + " is a hard link to a write-once file that is still under retention;" + " copy the file to modify it");
        }
        boolean isLocked = ObjectLockRules.protects(shared.get(), nowSeconds, true);
        if (isLocked && hasOtherData(shared.get(), next)) throw NamespaceException.locked(path);
    }

    /** @throws NamespaceException if a directory has files that must not come to where they would be after its move */
    void requireMovableBelow(EntryPath from, EntryPath to, Entries entries) throws NamespaceException, IOException {
        if (!rules.get().mayRefuseBelow(to)) return;
        TreeWalk.below(from, entries, new TreeVisitor() {
            @Override
            public boolean enter(EntryPath path, Entry entry) throws NamespaceException {
                EntryPath next = path.moved(from, to);
                PathConf rule = rule(next);
                if (rule.getReadOnly()) throw new NamespaceException(Reason.READ_ONLY, rules.get().whatIsReadOnly(rule));
                requireOneName(next, rule, Optional.empty(), entry);
                return !EntryMode.isDirectory(entry) || rules.get().mayRefuseBelow(next);
            }

            @Override
            public void leave(EntryPath path, Entry entry) {}
        });
    }

    /** What a rule protects must not get a name elsewhere, by which it could be changed all the same. */
    private static void requireOneName(EntryPath path, PathConf rule, Optional<Entry> current, Entry next) throws NamespaceException {
        if (!rule.getReadOnly() && !rule.getWorm()) return;
        int known = current.filter(old -> old.getHardLinkId().equals(next.getHardLinkId())).map(Entry::getHardLinkCounter).orElse(1);
        if (next.getHardLinkId().isEmpty() || next.getHardLinkCounter() <= Math.max(1, known)) return;
        throw new NamespaceException(rule.getReadOnly() ? Reason.READ_ONLY : Reason.WRITE_ONCE,
                path + " cannot be hard-linked, because it could then be modified through its other names");
    }

    /** @throws NamespaceException if the entry must not be deleted or get another name */
    void requireRemovable(EntryPath path, Entry entry, LockedTransaction change) throws NamespaceException {
        long now = change.entries.nowSeconds();
        requireChangeable(path, entry, now);
        if (!buckets.isInUpload(path) && ObjectLockRules.protects(entry, now, change.isOfGateway())) throw NamespaceException.locked(path);
    }

    /** @throws NamespaceException if the entry must not be changed */
    private void requireChangeable(EntryPath path, Entry entry, long nowSeconds) throws NamespaceException {
        if (rules.get().isWriteOnce(path, entry, nowSeconds)) {
            throw new NamespaceException(Reason.WRITE_ONCE, path + " is write-once and still under retention");
        }
    }

    /** @throws NamespaceException if an entry below the directory must not be deleted or get another path */
    void requireRemovableBelow(EntryPath directory, LockedTransaction change) throws NamespaceException, IOException {
        if (!mayProtectBelow(directory, change.entries)) return;
        TreeWalk.below(directory, change.entries, new TreeVisitor() {
            @Override
            public boolean enter(EntryPath path, Entry entry) throws NamespaceException, IOException {
                requireRemovable(path, entry, change);
                return !EntryMode.isDirectory(entry) || mayProtectBelow(path, change.entries);
            }

            @Override
            public void leave(EntryPath path, Entry entry) {}
        });
    }

    private boolean mayProtectBelow(EntryPath directory, Entries entries) throws IOException {
        boolean hasBuckets = buckets.directory().equals(directory) || buckets.directory().isBelow(directory);
        if (hasBuckets || rules.get().mayProtectBelow(directory)) return true;
        Optional<String> bucket = buckets.isBucket(directory) ? Optional.of(directory.name()) : buckets.of(directory);
        return bucket.isPresent() && entries.find(buckets.directory().child(bucket.get())).filter(BucketPaths::hasLocks).isPresent();
    }

    /** Data that is appended, or written over a part, changes a file, too, not only new content for the whole file. */
    private static boolean hasOtherData(Entry current, Entry next) {
        return !current.getContent().equals(next.getContent())
                || !EntryRules.visibleData(current).equals(EntryRules.visibleData(next));
    }

    private static boolean addsData(Optional<Entry> current, Entry next) {
        if (current.isEmpty()) return true;
        if (!next.getContent().isEmpty() && !next.getContent().equals(current.get().getContent())) return true;
        Set<FileChunk> known = new HashSet<>(current.get().getChunksList());
        return next.getChunksList().stream().anyMatch(chunk -> !known.contains(chunk));
    }
}
