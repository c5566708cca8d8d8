package dev.kelpfs.filesystem;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the settings that a gateway caches in step with a remote filer. One check is in flight at a time. All callers
 * that arrive meanwhile share the next one, because the one in flight may predate a change that they must see.
 * Thread-safe.
 */
final class GatewayCaches {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayCaches.class);

    private final Versions filer;
    private final List<Cache> caches = new CopyOnWriteArrayList<>();

    @GuardedBy("this")
    private CompletableFuture<Boolean> latest = CompletableFuture.completedFuture(true);
    /** The check that has not started yet, if any caller is waiting for one. */
    @GuardedBy("this")
    private @Nullable CompletableFuture<Boolean> next;

    /** The source of directory versions. */
    @FunctionalInterface
    interface Versions {
        List<String> of(List<String> directories) throws IOException;
    }

    private static final class Cache {
        final List<String> directories;
        final FileTree.Loader loader;
        /** The versions from before the last load. Confined to the check in flight. */
        List<String> loaded = List.of();

        Cache(List<EntryPath> directories, FileTree.Loader loader) {
            this.directories = directories.stream().map(EntryPath::toString).toList();
            this.loader = loader;
        }
    }

    GatewayCaches(Versions filer) {
        this.filer = filer;
    }

    void add(List<EntryPath> directories, FileTree.Loader loader) {
        caches.add(new Cache(directories, loader));
    }

    /** Implements {@link FileTree#refreshCaches}. Waits for at most two checks. */
    void refresh() throws FilerException {
        CompletableFuture<Boolean> check;
        CompletableFuture<Boolean> previous = null;
        synchronized (this) {
            if (next == null) {
                next = new CompletableFuture<>();
                previous = latest;
                latest = next;
            }
            check = next;
        }
        if (previous != null) runAfter(previous, check);
        try {
            check.join();
        } catch (CompletionException e) {
            FilerException failure = new FilerException(
                    FilerException.Reason.UNREACHABLE,
                    "no filer has confirmed the current keys, policies and limits; try again later");
            failure.addSuppressed(e.getCause());
            throw failure;
        }
    }

    private void runAfter(CompletableFuture<Boolean> previous, CompletableFuture<Boolean> check) {
        boolean wasFailing = !previous.exceptionally(_ -> false).join();
        synchronized (this) {
            next = null;
        }
        try {
            reloadChanged();
            check.complete(true);
        } catch (IOException | RuntimeException | Error e) {
            if (!wasFailing)
                LOG.warn("rejecting requests until a filer confirms the cached settings: {}", e.getMessage());
            check.completeExceptionally(e);
        }
    }

    private void reloadChanged() throws IOException {
        List<Cache> all = List.copyOf(caches);
        List<String> versions = filer.of(
                all.stream().flatMap(cache -> cache.directories.stream()).toList());
        int from = 0;
        for (Cache cache : all) {
            List<String> current = versions.subList(from, from + cache.directories.size());
            from += current.size();
            if (!current.equals(cache.loaded)) load(cache);
            cache.loaded = current;
        }
    }

    private static void load(Cache cache) throws IOException {
        try {
            cache.loader.load();
        } catch (FilerException | KelpException unavailable) {
            throw unavailable;
        } catch (IOException | IllegalArgumentException invalid) {
            // Retrying cannot help, and the directory's watcher logs the error.
            LOG.debug("keeping the previous settings from {}", cache.directories, invalid);
        }
    }
}
