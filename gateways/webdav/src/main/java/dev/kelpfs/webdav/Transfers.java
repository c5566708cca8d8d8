package dev.kelpfs.webdav;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.ContentAttributes;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.entry.WriteAttributes;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.Listing;
import dev.kelpfs.fs.WholeFiles;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.FileAccess.Use;
import dev.kelpfs.webdav.DavCall.Depth;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Handles COPY and MOVE. An existing destination directory is moved aside first and deleted last, so that a failure
 * leaves either the old files or the new ones.
 */
record Transfers(DavTree tree, PutRequests uploads, RandomGenerator random) {
    private static final int CREATED = 201;
    private static final int REPLACED = 204;
    private static final int SUFFIX_BYTES = 8;

    Response move(DavCall call) throws IOException {
        EntryPath from = call.path();
        EntryPath to = tree.urls().destination(call.request());
        Entry source = tree.require(call, from);
        if (call.depth(Depth.INFINITY) != Depth.INFINITY) throw new HttpException(400, "MOVE requires Depth: infinity");
        tree.requireTreeAllowed(call, Use.READ, from);
        tree.requireTreeAllowed(call, Use.DELETE, from);
        DavTree.requirePreconditions(call.request(), Optional.of(source));
        boolean isReplaced = checkDestination(call, from, to);
        if (EntryMode.isDirectory(source)) tree.requireNewPathsAllowed(call, from, to);
        tree.locks().read().requireTreeUnlocked(from, call.submitted());
        try {
            // Replacing the target of an interrupted rename would delete the part that has been moved.
            if (isReplaced && isPartlyMoved(to)) tree.files().rename(from, to, true);
            else moveEntry(from, source, to, isReplaced);
        } catch (FilerException e) {
            if (e.reason() != FilerException.Reason.CROSS_BUCKET) throw e;
            moveByCopying(call, from, source, to, isReplaced);
        }
        tree.locks().removeBelow(from);
        return Response.of(isReplaced ? REPLACED : CREATED);
    }

    private boolean isPartlyMoved(EntryPath to) throws IOException {
        return tree.files()
                .find(to)
                .filter(target -> target.containsExtended(WriteAttributes.RENAME))
                .isPresent();
    }

    Response copy(DavCall call) throws IOException {
        EntryPath from = call.path();
        EntryPath to = tree.urls().destination(call.request());
        Entry source = tree.require(call, from);
        Depth depth = call.depth(Depth.INFINITY);
        if (depth == Depth.ONE) throw new HttpException(400, "COPY requires Depth: 0 or infinity");
        if (depth == Depth.INFINITY) tree.requireTreeAllowed(call, Use.READ, from);
        else tree.requireAllowed(call, Use.READ, from);
        DavTree.requirePreconditions(call.request(), Optional.of(source));
        boolean isReplaced = checkDestination(call, from, to);
        copyEntry(call, from, source, to, isReplaced, depth == Depth.INFINITY);
        return Response.of(isReplaced ? REPLACED : CREATED);
    }

    /** Moves across a bucket boundary, which no rename can. Clients have no fallback of their own for that. */
    private void moveByCopying(DavCall call, EntryPath from, Entry source, EntryPath to, boolean isReplaced)
            throws IOException {
        EntryPath buckets = tree.files().buckets();
        // A copy would lose the settings and the old versions.
        if (EntryMode.isDirectory(source) && (from.isIn(buckets) || from.equals(buckets) || buckets.isBelow(from)))
            throw new HttpException(403, "buckets cannot be moved or renamed: " + from);
        copyEntry(call, from, source, to, isReplaced, true);
        deleteCopies(to, from);
        if (tree.files().find(from).isPresent())
            throw new HttpException(
                    409, from + " was copied to " + to + ", but what changed in it meanwhile was not moved");
    }

    /** Returns whether one step suffices, because neither the source nor the destination is a directory. */
    private boolean replacesAtomically(Entry source, EntryPath to) throws IOException {
        return !EntryMode.isDirectory(source)
                && tree.files().find(to).filter(EntryMode::isDirectory).isEmpty();
    }

    /**
     * Copies an entry. Each file is written directly to its final path, because the path
     * rules there may forbid a later rename.
     */
    private void copyEntry(DavCall call, EntryPath from, Entry source, EntryPath to, boolean isReplaced, boolean isDeep)
            throws IOException {
        if (replacesAtomically(source, to)) {
            copy(call, from, source, to, false);
            return;
        }
        EntryPath old = temporarySibling(to);
        if (isReplaced) tree.files().rename(to, old);
        try {
            copy(call, from, source, to, isDeep);
        } catch (IOException | RuntimeException failed) {
            try {
                deleteCopies(from, to);
                if (isReplaced) {
                    if (tree.files().find(to).isPresent())
                        tree.files().rename(to, to.parent().child(to.name() + old.name()));
                    tree.files().rename(old, to);
                }
            } catch (IOException | RuntimeException e) {
                failed.addSuppressed(e);
            }
            throw failed;
        }
        if (isReplaced) delete(old);
    }

    /**
     * Deletes the entries at {@code to} that have a copy at {@code from}. What other clients stored there meanwhile is
     * kept.
     */
    private void deleteCopies(EntryPath from, EntryPath to) throws IOException {
        Optional<Entry> source = tree.files().find(from);
        Optional<Entry> target = tree.files().find(to);
        if (source.isEmpty() || target.isEmpty()) return;
        if (EntryMode.isDirectory(source.get()) && EntryMode.isDirectory(target.get())) {
            for (Listing children = tree.files().list(to); children.hasNext(); ) {
                String name = children.next().getName();
                deleteCopies(from.child(name), to.child(name));
            }
        }
        tree.files().change(List.of(to), changes -> {
            Optional<Entry> copy = changes.find(to).filter(existing -> isCopy(source.get(), existing));
            if (copy.isPresent() && (!EntryMode.isDirectory(copy.get()) || changes.isEmpty(to))) changes.delete(to);
            return to;
        });
    }

    /**
     * Returns whether an entry is a copy of the source. Copies keep the source's modification time, to the nanosecond.
     */
    private static boolean isCopy(Entry source, Entry existing) {
        boolean isDirectory = EntryMode.isDirectory(source);
        if (isDirectory || EntryMode.isDirectory(existing)) return isDirectory && EntryMode.isDirectory(existing);
        return EntryContent.size(source) == EntryContent.size(existing)
                && source.getAttributes().getMtime() == existing.getAttributes().getMtime()
                && source.getAttributes().getMtimeNs()
                        == existing.getAttributes().getMtimeNs();
    }

    /**
     * Checks that the destination can be written.
     *
     * @return whether an existing entry will be replaced
     * @throws HttpException if the destination is not writable
     */
    private boolean checkDestination(DavCall call, EntryPath from, EntryPath to) throws IOException {
        if (to.equals(from) || to.isBelow(from) || from.isBelow(to)) {
            throw new HttpException(403, "cannot copy or move " + from + " to " + to + ": one contains the other");
        }
        if (to.equals(tree.urls().root())) throw new HttpException(403, "the root cannot be replaced");
        // An entry placed directly in the buckets directory becomes a bucket.
        tree.requireAllowed(call, Use.MAKE_DIRECTORY, to);
        Optional<Entry> target = tree.files().find(to);
        tree.requireParent(to);
        if (target.isPresent()) {
            if (call.request().header("overwrite").filter("F"::equalsIgnoreCase).isPresent()) {
                throw new HttpException(412, to + " already exists and the Overwrite header is F");
            }
            tree.requireTreeAllowed(call, Use.DELETE, to);
            tree.locks().read().requireTreeUnlocked(to, call.submitted());
        } else {
            tree.locks().read().requireNameUnlocked(to, call.submitted());
        }
        return target.isPresent();
    }

    /**
     * Moves an entry to its destination. A file replaces a file atomically; any other existing entry is moved aside
     * first.
     */
    private void moveEntry(EntryPath from, Entry source, EntryPath to, boolean isReplaced) throws IOException {
        if (!isReplaced || replacesAtomically(source, to)) {
            tree.files().rename(from, to);
            return;
        }
        EntryPath old = temporarySibling(to);
        tree.files().rename(to, old);
        try {
            tree.files().rename(from, to);
        } catch (IOException e) {
            if (tree.files().find(to).isEmpty()) tree.files().rename(old, to);
            throw e;
        }
        delete(old);
    }

    /** Returns an unused name in the same directory. */
    private EntryPath temporarySibling(EntryPath path) {
        byte[] suffix = new byte[SUFFIX_BYTES];
        random.nextBytes(suffix);
        return path.parent().child(".webdav-" + HexFormat.of().formatHex(suffix));
    }

    private void delete(EntryPath path) throws IOException {
        tree.files().change(List.of(path), changes -> {
            changes.delete(path);
            return path;
        });
    }

    private void copy(DavCall call, EntryPath from, Entry source, EntryPath to, boolean isDeep) throws IOException {
        tree.requireAllowed(call, EntryMode.isDirectory(source) ? Use.MAKE_DIRECTORY : Use.WRITE, to);
        Entry copy = withoutContent(source);
        if (EntryMode.isRegular(source)) {
            Entry local = tree.files().readable(from, source);
            long bytes = EntryContent.size(local);
            try (InputStream content = tree.files().open(local, 0, bytes)) {
                WholeFiles.write(
                        tree.files(),
                        to,
                        content,
                        uploads.spec(source.getAttributes().getMime(), bytes),
                        _ -> copy.toBuilder());
            }
            return;
        }
        tree.files().change(List.of(to), changes -> {
            changes.put(to, copy);
            return to;
        });
        if (!isDeep) return;
        for (Listing children = tree.files().list(from); children.hasNext(); ) {
            Entry child = children.next();
            tree.requireAllowed(call, EntryMode.isDirectory(child) ? Use.LIST : Use.READ, from.child(child.getName()));
            copy(call, from.child(child.getName()), child, to.child(child.getName()), true);
        }
    }

    /** Returns the entry of a copy. A symbolic link is copied as a link, and a special file as its like. */
    private Entry withoutContent(Entry source) {
        FuseAttributes original = source.getAttributes();
        Entry.Builder copy = PutRequests.withAccessOf(
                source, NewEntries.of(original.getFileMode(), tree.clock().instant()));
        if (EntryMode.isDirectory(source))
            return copy.putAllExtended(DeadProperties.withExtendedAttributes(source))
                    .build();
        copy.getAttributesBuilder()
                .setMime(original.getMime())
                .setMtime(original.getMtime())
                .setMtimeNs(original.getMtimeNs())
                .setSymlinkTarget(original.getSymlinkTarget())
                .setRdev(original.getRdev());
        return copy.putAllExtended(ContentAttributes.ofCopy(source)).build();
    }
}
