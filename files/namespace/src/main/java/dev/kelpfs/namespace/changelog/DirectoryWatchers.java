package dev.kelpfs.namespace.changelog;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The actions that run after entries in a directory change, typically to reload a cached setting. Thread-safe. */
final class DirectoryWatchers {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryWatchers.class);

    private final Map<String, List<Runnable>> byDirectory = new ConcurrentHashMap<>();
    private final Consumer<Runnable> runner;

    /** The actions that are scheduled but have not started. */
    @GuardedBy("this")
    private final Set<Runnable> due = new HashSet<>();

    private volatile CompletableFuture<Void> scheduled = CompletableFuture.completedFuture(null);

    /**
     * Creates an empty set of watchers.
     *
     * @param runner runs a scheduled action on the calling thread
     */
    DirectoryWatchers(Consumer<Runnable> runner) {
        this.runner = runner;
    }

    void add(EntryPath directory, Runnable action) {
        byDirectory.merge(
                directory.toString(),
                List.of(action),
                (before, more) -> Stream.concat(before.stream(), more.stream()).toList());
    }

    /** Runs the actions for the events on the calling thread. */
    void run(List<SubscribeMetadataResponse> events) {
        forEach(events, Runnable::run);
    }

    /** Runs the actions for the events in the background, because they may block. */
    void schedule(List<SubscribeMetadataResponse> events) {
        forEach(events, this::schedule);
    }

    /** Runs every action in the background, after the whole store was replaced. */
    void scheduleAll() {
        byDirectory.values().forEach(actions -> actions.forEach(this::schedule));
    }

    /** Returns a future that completes once all actions scheduled so far have run. */
    CompletableFuture<Void> scheduled() {
        return scheduled;
    }

    private void forEach(List<SubscribeMetadataResponse> events, Consumer<Runnable> consumer) {
        if (byDirectory.isEmpty()) return;
        for (SubscribeMetadataResponse event : events) {
            List<Runnable> old = byDirectory.getOrDefault(event.getDirectory(), List.of());
            List<Runnable> now =
                    byDirectory.getOrDefault(event.getEventNotification().getNewParentPath(), List.of());
            old.forEach(consumer);
            if (now != old) now.forEach(consumer);
        }
    }

    private synchronized void schedule(Runnable action) {
        if (!due.add(action)) return;
        scheduled = scheduled.thenRunAsync(
                () -> runScheduled(action),
                task -> Thread.ofVirtual().name("kelp-filer-watch").start(task));
    }

    private void runScheduled(Runnable action) {
        synchronized (this) {
            due.remove(action);
        }
        try {
            runner.accept(action);
        } catch (RuntimeException e) {
            LOG.error("failed to reload a setting after a change", e);
        }
    }
}
