package dev.kelpfs.filer.replication;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.data.KnownFilers;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.PathState;
import dev.kelpfs.namespace.changelog.EntryVersion;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.wire.kelp.PathStates;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * Applies the path states received on one replication stream. If a directory was deleted on the peer but is not empty
 * locally, the delete is deferred until the stream is complete or has passed a later mark, because the deletes of its
 * children may still be in flight. If the directory is still not empty then, it is kept and restored on the other
 * filers. Not thread-safe.
 */
final class ReceivedStates {
    private static final int MIN_PARALLEL_FILES = 8;

    private final Namespace namespace;
    private final KnownFilers knownFilers;
    private final Supplier<ExecutorService> threads;
    private final List<PathState> deletedDirectories = new ArrayList<>();
    private final LongAdder applied = new LongAdder();
    /**
     * Number of deferred directory deletes at the latest mark. {@code markNanos} holds the log position of that mark.
     */
    private int deletedBeforeMark;

    private long markNanos;

    /**
     * Creates an applier for one stream.
     *
     * @param threads supplies a new executor for each batch of files applied in parallel; it is closed afterwards
     */
    ReceivedStates(Namespace namespace, KnownFilers knownFilers, Supplier<ExecutorService> threads) {
        this.namespace = namespace;
        this.knownFilers = knownFilers;
        this.threads = threads;
    }

    /** Returns the number of paths changed. */
    long applied() {
        return applied.sum();
    }

    /**
     * Applies one message.
     *
     * @return the position up to which everything has been applied, or 0 if unknown
     */
    long apply(PathStates message) throws NamespaceException, IOException {
        knownFilers.applying().lock();
        try {
            return applyAll(message);
        } finally {
            knownFilers.applying().unlock();
        }
    }

    private long applyAll(PathStates message) throws NamespaceException, IOException {
        List<PathState> files = new ArrayList<>();
        for (dev.kelpfs.wire.kelp.PathState sent : message.getStatesList()) {
            PathState state = state(sent);
            boolean isFile =
                    state.entry().filter(entry -> !EntryMode.isDirectory(entry)).isPresent();
            if (isFile) {
                files.add(state);
            } else {
                applyInParallel(files);
                files.clear();
                applyOrDefer(state);
            }
        }
        applyInParallel(files);
        if (!message.getComplete() && !message.getPassedMark())
            return deletedDirectories.isEmpty() ? message.getPositionNs() : 0;
        settle(message.getComplete() ? deletedDirectories : deletedDirectories.subList(0, deletedBeforeMark));
        long settledNanos = deletedDirectories.isEmpty() ? message.getPositionNs() : markNanos;
        deletedBeforeMark = deletedDirectories.size();
        markNanos = message.getPositionNs();
        return settledNanos;
    }

    /**
     * Applies file states in parallel. Files are independent of each other, and an external database commits many
     * concurrent changes in about the time of one.
     */
    private void applyInParallel(List<PathState> files) throws NamespaceException, IOException {
        if (files.size() < MIN_PARALLEL_FILES) {
            for (PathState file : files) applyOrDefer(file);
            return;
        }
        try (ExecutorService executor = threads.get()) {
            List<Callable<PathState.Outcome>> changes = new ArrayList<>();
            for (PathState file : files) changes.add(() -> apply(file));
            List<Future<PathState.Outcome>> outcomes = executor.invokeAll(changes);
            for (int i = 0; i < files.size(); i++) {
                if (outcomes.get(i).get() == PathState.Outcome.HAS_CONTENTS) deletedDirectories.add(files.get(i));
            }
        } catch (ExecutionException e) {
            throw new IOException(Objects.requireNonNull(e.getCause()).getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("filer is shutting down");
        }
    }

    private void applyOrDefer(PathState state) throws NamespaceException, IOException {
        if (apply(state) == PathState.Outcome.HAS_CONTENTS) deletedDirectories.add(state);
    }

    private void settle(List<PathState> directories) throws NamespaceException, IOException {
        // Bottom-up, because a directory can be empty only after its subdirectories are gone.
        directories.sort(Comparator.comparing(PathState::path).reversed());
        for (PathState directory : directories) {
            if (apply(directory) == PathState.Outcome.HAS_CONTENTS)
                namespace.restore(directory.path(), directory.version());
        }
        directories.clear();
    }

    private PathState.Outcome apply(PathState state) throws NamespaceException, IOException {
        PathState.Outcome outcome = namespace.apply(state);
        if (outcome == PathState.Outcome.APPLIED) applied.increment();
        return outcome;
    }

    private static PathState state(dev.kelpfs.wire.kelp.PathState sent) {
        return new PathState(
                EntryPath.parse(sent.getPath()),
                sent.hasEntry() ? Optional.of(sent.getEntry()) : Optional.empty(),
                EntryVersion.of(sent.getVersion()),
                new Origin(sent.getSignaturesList(), sent.getIsFromOtherCluster()),
                sent.getRenamedPathsList(),
                sent.getLinkId(),
                sent.getLinkState());
    }
}
