package dev.kelpfs.namespace;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.changelog.ConflictException;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.DirectoryMove;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/** Renames entries. A directory moves atomically with all its contents, regardless of their number. */
final class Renames {
    private final BucketPaths buckets;
    private final PathGuard guard;
    private final Writes writes;
    private final Deletes deletes;

    Renames(BucketPaths buckets, PathGuard guard, Writes writes, Deletes deletes) {
        this.guard = guard;
        this.buckets = buckets;
        this.writes = writes;
        this.deletes = deletes;
    }

    /**
     * Renames an entry.
     *
     * @return the moved directory, if events for its contents must be published after the commit
     */
    Optional<DirectoryMove> rename(LockedTransaction change, EntryPath from, EntryPath to, RenameOptions options)
            throws NamespaceException, IOException {
        Origin origin = options.origin();
        if (from.isRoot() || to.isRoot())
            throw new NamespaceException(Reason.INVALID, "cannot rename or replace the root");
        if (to.isBelow(from))
            throw new NamespaceException(Reason.INVALID, "cannot move " + from + " into itself (" + to + ")");
        change.requireLive(from);
        change.requireLive(to);
        Entry source = change.entries.find(from).orElseThrow(() -> new NamespaceException(Reason.NOT_FOUND, from));
        buckets.requireMove(from, to, EntryMode.isDirectory(source));
        if (from.equals(to)) return Optional.empty();
        if (EntryMode.isDirectory(source)) change.requireNoSnapshots(from);
        long now = change.entries.nowSeconds();
        guard.requireRemovable(from, source, change);
        if (EntryMode.isDirectory(source)) guard.requireRemovableBelow(from, change);
        guard.requireWritable(
                to,
                guard.rule(to),
                Optional.empty(),
                source.toBuilder().setName(to.name()).build(),
                now);
        if (EntryMode.isDirectory(source)) guard.requireMovableBelow(from, to, change.entries);

        if (!options.createsParents()) Writes.requireDirectoryAbove(change, to);
        Optional<Entry> target = change.entries.find(to);
        options.target().check(target);
        if (target.isPresent() && !options.replaces()) throw new NamespaceException(Reason.ALREADY_EXISTS, to);
        if (target.isPresent() && EntryMode.isDirectory(target.get()) != EntryMode.isDirectory(source)) {
            throw new NamespaceException(
                    EntryMode.isDirectory(target.get()) ? Reason.IS_DIRECTORY : Reason.IS_FILE, to);
        }
        // A directory that has data is also an object, which the move would destroy.
        boolean isObject = target.filter(entry -> EntryMode.isDirectory(entry) && entry.getChunksCount() > 0)
                .isPresent();
        if (isObject || !change.entries.isEmpty(to)) throw new NamespaceException(Reason.NOT_EMPTY, to);
        // Only expired entries can remain at the destination.
        deletes.clear(change, to, false, origin);
        // Clearing many of them takes several commits, and the last one validates only what was read after the others.
        if (change.isReplicated() && target.filter(EntryMode::isDirectory).isPresent()) {
            boolean isUnchanged = change.entries.find(from).equals(Optional.of(source))
                    && change.entries.find(to).equals(target);
            if (!isUnchanged) throw new ConflictException();
        }
        deletes.delete(change, to, DeleteOptions.DEFAULT.from(origin));
        writes.createParents(change, to, source, origin);
        boolean hasContents = EntryMode.isDirectory(source) && !change.entries.isEmpty(from);
        change.held.requireLink(source);
        // The replaced target may have been another link to the same file, which lowered the link count.
        Entry moved = withCtime(change.entries.sharedState(source).orElse(source), change.entries.now());
        if (!moved.getHardLinkId().isEmpty()) HardLinks.write(change.steps(), moved);
        change.steps().move(from, to, source, moved, origin);
        if (!hasContents) return Optional.empty();
        DirectoryMove contents = DirectoryMove.newBuilder()
                .setFrom(from.toString())
                .setTo(to.toString())
                .addAllSignatures(origin.signatures())
                .build();
        change.steps().announceLater(contents);
        return Optional.of(contents);
    }

    /**
     * Returns the entry with an updated ctime. A rename counts as a change, which is how backup tools detect renamed
     * files.
     */
    private static Entry withCtime(Entry entry, Instant now) {
        return entry.toBuilder()
                .setAttributes(entry.getAttributes().toBuilder()
                        .setCtime(now.getEpochSecond())
                        .setCtimeNs(now.getNano()))
                .build();
    }
}
