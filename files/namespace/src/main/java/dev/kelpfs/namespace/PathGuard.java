package dev.kelpfs.namespace;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.TableAttributes;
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
    /** Tolerated clock skew between writers and the filer. */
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
     * Applies write-once protection to a completed file. Under a write-once rule, the grace period and retention start
     * at the file's modification time; if that time is not recent, protection starts immediately. A file whose content
     * is unchanged is returned as is.
     */
    Entry protect(PathConf rule, Optional<Entry> current, Entry file, long nowSeconds) {
        if (!rule.getWorm() || EntryMode.isDirectory(file)) return file;
        boolean isNew = current.isEmpty()
                || current.get().getWormEnforcedAtTsNs() != 0
                || addsData(current, file)
                || EntryRules.size(current.get()) != EntryRules.size(file);
        if (!isNew) return file;
        long modified = file.getAttributes().getMtime();
        boolean isRecent =
                modified >= nowSeconds - rule.getWormGracePeriodSeconds() && modified <= nowSeconds + MAX_SKEW_SECONDS;
        return isRecent
                ? file.toBuilder()
                        .setWormEnforcedAtTsNs(PathRules.modifiedNanos(file))
                        .build()
                : PathRules.protectedSince(file, nowSeconds);
    }

    /**
     * Protects a file under a write-once rule as soon as all its write permissions are removed. This {@code chmod a-w}
     * convention is common on WORM storage.
     */
    static Entry protectReadOnly(PathConf rule, Optional<Entry> current, Entry next, long nowSeconds) {
        boolean wasWritable =
                current.isPresent() && (current.get().getAttributes().getFileMode() & WRITABLE) != 0;
        boolean isFinished = rule.getWorm()
                && !EntryMode.isDirectory(next)
                && next.getWormEnforcedAtTsNs() == 0
                && wasWritable
                && (next.getAttributes().getFileMode() & WRITABLE) == 0;
        return isFinished ? PathRules.protectedSince(next, nowSeconds) : next;
    }

    /**
     * Prevents a write through a hard link outside any write-once rule from setting or clearing the shared file's
     * protection.
     *
     * @param shared the state shared with the other links; empty if this is the first or only link
     */
    static Entry keepProtection(PathConf rule, Optional<Entry> shared, Entry next) {
        if (rule.getWorm() || next.getHardLinkCounter() <= 1) return next;
        return next.toBuilder()
                .setWormEnforcedAtTsNs(shared.map(Entry::getWormEnforcedAtTsNs).orElse(0L))
                .build();
    }

    /** Returns whether any rule stores data in this collection. */
    boolean hasCollection(String name) {
        return rules.get().hasCollection(name);
    }

    /**
     * Checks that the path rules and Object Lock allow a write.
     *
     * @throws NamespaceException if the entry must not be written now
     */
    void requireWritable(EntryPath path, PathConf rule, Optional<Entry> current, Entry next, long nowSeconds)
            throws NamespaceException {
        if (current.isPresent()) {
            requireChangeable(path, current.get(), nowSeconds);
            // A locked object's metadata may change; the S3 gateway enforces its own rules for that.
            boolean isLocked = ObjectLockRules.protects(current.get(), nowSeconds, true);
            if (isLocked && EntryRules.hasDifferentData(current.get(), next)) throw NamespaceException.locked(path);
        }
        requireNotHardLinked(path, rule, current, next);
        int maxNameBytes = rule.getMaxFileNameLength();
        if (maxNameBytes > 0 && next.getNameBytes().size() > maxNameBytes) {
            throw new NamespaceException(
                    Reason.NAME_TOO_LONG, path.name() + "; the limit for this path is " + maxNameBytes + " bytes");
        }
        // Treat truncation as a change too: a client replacing a file may truncate it first, and must be rejected
        // before the old content is lost.
        boolean isChanged =
                current.isPresent() && !next.hasRemoteEntry() && EntryRules.hasDifferentData(current.get(), next);
        if (rule.getReadOnly() && (isChanged || addsData(current, next))) {
            throw new NamespaceException(Reason.READ_ONLY, rules.get().describeReadOnly(rule));
        }
    }

    /**
     * Checks that a write-once file is not modified through a hard link at an unprotected path.
     *
     * @param shared the state shared with the other links; empty if there are none
     */
    void requireShared(EntryPath path, Optional<Entry> shared, Entry next, long nowSeconds) throws NamespaceException {
        if (shared.isEmpty() || !HardLinks.changes(shared.get(), next)) return;
        if (rules.get().isWriteOnceAnywhere(shared.get(), nowSeconds)) {
            throw new NamespaceException(
                    Reason.WRITE_ONCE,
                    path + " is a hard link to a write-once file that is still under retention;"
                            + " copy the file to modify it");
        }
        boolean isLocked = ObjectLockRules.protects(shared.get(), nowSeconds, true);
        if (isLocked && EntryRules.hasDifferentData(shared.get(), next)) throw NamespaceException.locked(path);
    }

    /**
     * Checks a directory move.
     *
     * @throws NamespaceException if the directory contains files that are not allowed at their destination
     */
    void requireMovableBelow(EntryPath from, EntryPath to, Entries entries) throws NamespaceException, IOException {
        if (!rules.get().mayRejectBelow(to)) return;
        TreeWalk.below(from, entries, new TreeVisitor() {
            @Override
            public boolean enter(EntryPath path, Entry entry) throws NamespaceException {
                EntryPath next = path.moved(from, to);
                PathConf rule = rule(next);
                if (rule.getReadOnly())
                    throw new NamespaceException(Reason.READ_ONLY, rules.get().describeReadOnly(rule));
                requireNotHardLinked(next, rule, Optional.empty(), entry);
                return !EntryMode.isDirectory(entry) || rules.get().mayRejectBelow(next);
            }

            @Override
            public void leave(EntryPath path, Entry entry) {}
        });
    }

    /** Rejects hard-linking a protected file, which would let it be modified through the other path. */
    private static void requireNotHardLinked(EntryPath path, PathConf rule, Optional<Entry> current, Entry next)
            throws NamespaceException {
        if (!rule.getReadOnly() && !rule.getWorm()) return;
        int known = current.filter(old -> old.getHardLinkId().equals(next.getHardLinkId()))
                .map(Entry::getHardLinkCounter)
                .orElse(1);
        if (next.getHardLinkId().isEmpty() || next.getHardLinkCounter() <= Math.max(1, known)) return;
        throw new NamespaceException(
                rule.getReadOnly() ? Reason.READ_ONLY : Reason.WRITE_ONCE,
                path + " cannot be hard-linked, because it could then be modified through its other names");
    }

    /**
     * Checks that an entry may be deleted or renamed.
     *
     * @throws NamespaceException if the entry is protected
     */
    void requireRemovable(EntryPath path, Entry entry, LockedTransaction change)
            throws NamespaceException, IOException {
        TableGuard.requireRemovable(path, entry, change.entries);
        long now = change.entries.nowSeconds();
        requireChangeable(path, entry, now);
        if (!buckets.isInUpload(path) && ObjectLockRules.protects(entry, now, change.isFromGateway()))
            throw NamespaceException.locked(path);
    }

    /**
     * Checks that an entry may be modified.
     *
     * @throws NamespaceException if the entry is write-once and still under retention
     */
    private void requireChangeable(EntryPath path, Entry entry, long nowSeconds) throws NamespaceException {
        if (rules.get().isWriteOnce(path, entry, nowSeconds)) {
            throw new NamespaceException(Reason.WRITE_ONCE, path + " is write-once and still under retention");
        }
    }

    /**
     * Checks that everything below a directory may be deleted or moved.
     *
     * @throws NamespaceException if any entry is protected
     */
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
        boolean hasBuckets =
                buckets.directory().equals(directory) || buckets.directory().isBelow(directory);
        if (hasBuckets || rules.get().mayProtectBelow(directory)) return true;
        Optional<String> bucket = buckets.isBucket(directory) ? Optional.of(directory.name()) : buckets.of(directory);
        return bucket.isPresent()
                && entries.find(buckets.directory().child(bucket.get()))
                        .filter(entry -> BucketPaths.hasLocks(entry) || TableAttributes.isTableBucket(entry))
                        .isPresent();
    }

    private static boolean addsData(Optional<Entry> current, Entry next) {
        if (current.isEmpty()) return true;
        if (!next.getContent().isEmpty()
                && !next.getContent().equals(current.get().getContent())) return true;
        Set<FileChunk> known = new HashSet<>(current.get().getChunksList());
        return next.getChunksList().stream().anyMatch(chunk -> !known.contains(chunk));
    }
}
