package dev.kelpfs.namespace;

import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the destination's path rules to moved files. Files become write-once if a rule requires it. A move never
 * makes a file expire earlier. If its TTL came from a rule on the old path and the new path's is longer or absent, the
 * data is first copied to volumes with that TTL. A TTL specified with the upload is preserved.
 *
 * <p>Source: docs/protocol/filer.md, TTL.
 */
final class MovedFiles {
    private static final Logger LOG = LoggerFactory.getLogger(MovedFiles.class);
    private static final int MAX_ATTEMPTS = 10;

    private final Namespace namespace;
    private final Supplier<PathRules> rules;
    private final DefaultTtl ttl;
    private final Entries entries;
    private final StoredData data;

    MovedFiles(Namespace namespace, Supplier<PathRules> rules, DefaultTtl ttl, Entries entries, StoredData data) {
        this.namespace = namespace;
        this.rules = rules;
        this.ttl = ttl;
        this.entries = entries;
        this.data = data;
    }

    /** Returns whether any rule treats the two paths differently. */
    boolean mayChange(EntryPath from, EntryPath to) {
        return rules.get().mayDiffer(from, to) || rules.get().mayProtectBelow(to);
    }

    /**
     * Marks files as write-once if the rules of their new path require it. Called twice: marks set before the move take
     * effect the moment the files arrive, and a second pass after the move covers files written in the meantime.
     *
     * @param isMoved whether the files are already at their new path
     */
    private void protect(EntryPath from, EntryPath to, boolean isMoved) throws NamespaceException, IOException {
        if (!rules.get().mayProtectBelow(to)) return;
        visit(isMoved ? to : from, (path, file) -> {
            EntryPath old = isMoved ? path.moved(to, from) : path;
            EntryPath next = isMoved ? path : path.moved(from, to);
            boolean isNewlyProtected =
                    rules.get().at(next).getWorm() && !rules.get().at(old).getWorm();
            if (!isNewlyProtected || (isMoved && file.getWormEnforcedAtTsNs() != 0)) return;
            // Skip hard-linked files: the mark would take effect immediately through their other paths, and the move
            // will be rejected anyway.
            if (!isMoved && file.getHardLinkCounter() > 1) return;
            namespace.edit(
                    path,
                    current -> PathRules.protectedSince(
                            current.orElseThrow(() -> new NamespaceException(Reason.NOT_FOUND, path)),
                            entries.nowSeconds()),
                    WriteOptions.DEFAULT.withSameContent());
        });
    }

    /**
     * Applies the new path's TTL to a file that is moved within a transaction.
     *
     * @param from the old path
     * @param sent the new entry, with the same data
     * @return the updated entry. If the TTL grew, it references copied chunks, which must be discarded if the
     *     transaction fails
     */
    Entry adopted(EntryPath from, EntryPath to, Entry sent) throws IOException {
        Optional<Ttl> next = ttlAfterMove(from, sent, to);
        if (next.isEmpty()) return sent;
        return with(sent, data.copy(to, sent.getChunksList(), next.get()), next.get(), entries.nowSeconds());
    }

    /**
     * Returns the TTL in seconds that was explicitly requested for a file, or 0 if it has none or inherited it from the
     * path rules.
     */
    int explicitTtlSeconds(EntryPath path, Entry file) throws IOException {
        return ttl.ofNewFile(path, entries).isNone()
                ? Math.max(0, file.getAttributes().getTtlSec())
                : 0;
    }

    /** Returns the TTL that a file gets when moved, or empty if it keeps its current one. */
    private Optional<Ttl> ttlAfterMove(EntryPath from, Entry file, EntryPath to) throws IOException {
        int now = file.getAttributes().getTtlSec();
        if (now <= 0) return Optional.empty();
        Ttl oldPathTtl = ttl.ofNewFile(from, entries);
        Ttl newPathTtl = ttl.ofNewFile(to, entries);
        boolean isExplicit = oldPathTtl.isNone();
        boolean isLonger = newPathTtl.isNone() || newPathTtl.duration().toSeconds() > now;
        return isLonger && !isExplicit && !oldPathTtl.equals(newPathTtl) ? Optional.of(newPathTtl) : Optional.empty();
    }

    /** Deletes data copies that no entry references. */
    void discard(List<FileChunk> copies) {
        data.discard(copies);
    }

    /** Extends the TTL of files whose destination has a longer TTL. Called before the move. */
    void extendTtls(EntryPath from, EntryPath to) throws NamespaceException, IOException {
        protect(from, to, false);
        visit(from, (path, file) -> {
            Optional<Ttl> next = ttlAfterMove(path, file, path.moved(from, to));
            if (next.isPresent()) change(path, path.moved(from, to), next.get());
        });
    }

    /** Protects the files that were written while they were being moved. Called after the move. */
    void protectMoved(EntryPath from, EntryPath to) {
        try {
            protect(from, to, true);
        } catch (NamespaceException | IOException e) {
            LOG.warn(
                    "{} was moved to {}, but the new path's rules could not be applied to some files: {}",
                    from,
                    to,
                    e.getMessage());
        }
    }

    /** An action applied to each file. */
    @FunctionalInterface
    private interface FileAction {
        void run(EntryPath path, Entry file) throws NamespaceException, IOException;
    }

    private void visit(EntryPath top, FileAction work) throws NamespaceException, IOException {
        Optional<Entry> found = namespace.find(top);
        if (found.isEmpty()) return;
        if (!EntryMode.isDirectory(found.get())) {
            work.run(top, found.get());
            return;
        }
        namespace.walk(top, new TreeVisitor() {
            @Override
            public boolean enter(EntryPath path, Entry entry) throws NamespaceException, IOException {
                if (!EntryMode.isDirectory(entry)) work.run(path, entry);
                return true;
            }

            @Override
            public void leave(EntryPath path, Entry directory) {}
        });
    }

    /**
     * Changes a file's TTL.
     *
     * @param rulePath the path whose rules determine where the data is stored
     */
    private void change(EntryPath path, EntryPath rulePath, Ttl next) throws NamespaceException, IOException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Optional<Entry> file = namespace.find(path);
            if (file.isEmpty() || file.get().hasRemoteEntry()) return;
            if (tryChangeTtl(path, rulePath, file.get(), next)) return;
        }
        throw new NamespaceException(
                Reason.BUSY, path + " kept changing while its data was being copied; try again later");
    }

    private boolean tryChangeTtl(EntryPath path, EntryPath rulePath, Entry file, Ttl next)
            throws NamespaceException, IOException {
        long now = entries.nowSeconds();
        List<FileChunk> copies = data.copy(rulePath, file.getChunksList(), next);
        boolean[] isSame = new boolean[1];
        boolean isKnown = false;
        try {
            namespace.edit(
                    path,
                    current -> {
                        isSame[0] = current.filter(file::equals).isPresent();
                        if (isSame[0]) return with(file, copies, next, now);
                        return current.orElseThrow(() -> new NamespaceException(Reason.NOT_FOUND, path));
                    },
                    WriteOptions.DEFAULT.withSameContent());
            isKnown = true;
            return isSame[0];
        } catch (NamespaceException e) {
            isKnown = true;
            isSame[0] = false;
            throw e;
        } finally {
            // If the outcome is unknown, keep the copies, since the entry may reference them.
            if (isKnown && !isSame[0]) data.discard(copies);
        }
    }

    private static Entry with(Entry file, List<FileChunk> chunks, Ttl next, long nowSeconds) {
        Entry.Builder changed = file.toBuilder().clearChunks().addAllChunks(chunks);
        int seconds = next.isNone() ? 0 : Math.toIntExact(next.duration().toSeconds());
        changed.getAttributesBuilder().setTtlSec(seconds);
        if (seconds > 0) changed.getAttributesBuilder().setCrtime(nowSeconds);
        return changed.build();
    }
}
