package dev.kelpfs.client;

import dev.kelpfs.core.MemoryBudget;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Stores data under whichever id works first. A write that fails is repeated under a new id. A write that is overdue
 * (see {@link HedgeDelay}) keeps running while its servers are reported to the master and the data is also written to a
 * volume on other servers. The first confirmed write wins, and each of the others is deleted once it has ended. If no
 * other servers can take the data, nothing is sent twice. Thread-safe; every call blocks.
 *
 * <p>Source: docs/failover.md, Silent servers.
 */
final class HedgedUploads implements AutoCloseable {
    /** Maximum number of writes that one attempt starts, including the first. */
    private static final int MAX_WRITES = 4;

    /**
     * How often an upload meets a full disk before that counts as a failure. The master learns of one a little later,
     * and other writes may take the space that is freed.
     */
    private static final int MAX_FULL_DISKS = 12;

    /** The transfer rate below which a large write counts as overdue. */
    private static final long EXPECTED_BYTES_PER_MILLI = 16 << 10;

    /** Abandoned writes keep their data in memory. The budget for that is counted in units of this size. */
    private static final int BUDGET_UNIT_BYTES = 64 << 10;

    private static final int BUDGET_UNITS = (int) (MemoryBudget.ABANDONED_WRITES.bytes() / BUDGET_UNIT_BYTES);

    private static final Duration MAX_SEARCH_INTERVAL = Duration.ofSeconds(1);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final ClientOptions options;
    private final FailedWriteReporter reports;
    private final AbandonedIds abandoned;
    private final HedgeDelay delay = new HedgeDelay();
    private final Semaphore budget = new Semaphore(BUDGET_UNITS);

    HedgedUploads(ClientOptions options, FailedWriteReporter reports, AbandonedIds abandoned) {
        this.options = options;
        this.reports = reports;
        this.abandoned = abandoned;
    }

    /**
     * Stores the data.
     *
     * @param bytes the size of the data
     * @param threads runs the steps
     */
    <T> T put(Assignment first, long bytes, UploadSteps<T> steps, Executor threads) throws IOException {
        UploadRetries retries = new UploadRetries(options);
        Assignment id = first;
        for (int fullDisks = 0; ; ) {
            try {
                return new Attempt<>(steps, bytes, retries.timeout(), threads).run(id);
            } catch (KelpException e) {
                if (e.isFinal()) throw e;
                boolean isDiskFull =
                        e.isDiskFull() && !options.retryTimeout().isZero() && ++fullDisks <= MAX_FULL_DISKS;
                if (isDiskFull) Sleeper.of(RetryPolicy.BACKOFF.after(fullDisks), "upload of " + id.id());
                else retries.waitOrThrow(e, id);
                id = steps.assign();
                // The assignment may have waited long for space, which is not the upload's time.
                if (isDiskFull) retries = new UploadRetries(options);
            }
        }
    }

    /** Waits briefly for abandoned writes to end, so that a short-lived application still deletes their data. */
    @Override
    public void close() {
        try {
            if (budget.tryAcquire(BUDGET_UNITS, CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS))
                budget.release(BUDGET_UNITS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        abandoned.close();
    }

    private sealed interface Event<T> {}

    private record Stored<T>(Assignment id, T result) implements Event<T> {}

    private record Failed<T>(Assignment id, KelpException failure) implements Event<T> {}

    /** The end of a request for another id, which is empty if the request failed. */
    private record Assigned<T>(Optional<Assignment> id) implements Event<T> {}

    /** One write and its hedges. Confined to the caller's thread, except for the methods that run the steps. */
    private final class Attempt<T> {
        private final UploadSteps<T> steps;
        private final Duration timeout;
        private final Duration transfer;
        private final int units;
        private final Race<Event<T>> race;
        private final Set<Assignment> running = new HashSet<>();
        private int writes;
        private boolean hasBudget;
        private boolean isAssigning;

        /** The number of times that an overdue attempt has looked for other servers since the last write started. */
        private int searches;

        Attempt(UploadSteps<T> steps, long bytes, Duration timeout, Executor threads) {
            this.steps = steps;
            this.timeout = timeout;
            this.transfer = Duration.ofMillis(bytes / EXPECTED_BYTES_PER_MILLI);
            this.units = (int) Math.min(bytes / BUDGET_UNIT_BYTES + 1, Integer.MAX_VALUE);
            this.race = new Race<>("upload", threads, late -> {
                if (late instanceof Stored<T> loser) steps.discard(loser.id);
            });
        }

        T run(Assignment first) throws KelpException {
            try (race) {
                start(first);
                while (true) {
                    Event<T> event = next();
                    if (event instanceof Stored<T> stored) return stored.result;
                    if (event instanceof Failed<T> failed) {
                        running.remove(failed.id);
                        if (running.isEmpty()) throw failed.failure;
                    } else if (event instanceof Assigned<T> assigned) {
                        isAssigning = false;
                        if (assigned.id.filter(this::isElsewhere).isPresent()) start(assigned.id.get());
                    }
                }
            }
        }

        /** Waits for the next event, and looks for other servers whenever the writes are overdue. */
        private Event<T> next() throws KelpException {
            while (!isAssigning
                    && writes < MAX_WRITES
                    && !options.retryTimeout().isZero()) {
                Optional<Event<T>> event = searches == 0
                        ? delay.await(race, transfer)
                        : race.next(TimeLimit.shorter(RetryPolicy.BACKOFF.after(searches), MAX_SEARCH_INTERVAL));
                if (event.isPresent()) return event.get();
                searches++;
                running.forEach(id -> id.servers().forEach(reports::suspect));
                if (!reserveBudget()) continue;
                race.start(this::assign);
                isAssigning = true;
            }
            return race.next();
        }

        private boolean reserveBudget() {
            if (!hasBudget && budget.tryAcquire(units)) {
                hasBudget = true;
                race.whenSettled(() -> budget.release(units));
            }
            return hasBudget;
        }

        /** Returns whether a write to this id leaves out at least one server of each running write. */
        private boolean isElsewhere(Assignment id) {
            return running.stream().noneMatch(slow -> urls(id).containsAll(urls(slow)));
        }

        private void start(Assignment id) throws KelpException {
            race.start(() -> write(id));
            running.add(id);
            writes++;
            searches = 0;
        }

        private Event<T> write(Assignment id) {
            long startNanos = options.ticker().nanos();
            try {
                T result = steps.store(id, timeout);
                delay.record(options.ticker().since(startNanos).minus(transfer));
                return new Stored<>(id, result);
            } catch (KelpException e) {
                // A rejected upload stored nothing, so there is nothing to delete.
                if (!e.isFinal()) {
                    reports.failed(id.servers().get(0), e);
                    abandoned.add(id.id());
                    steps.discard(id);
                }
                return new Failed<>(id, e);
            }
        }

        private Event<T> assign() {
            try {
                return new Assigned<>(Optional.of(steps.assign()));
            } catch (IOException e) {
                // The running writes may still succeed.
                return new Assigned<>(Optional.empty());
            }
        }
    }

    private static Set<String> urls(Assignment id) {
        return id.servers().stream().map(Location::url).collect(Collectors.toSet());
    }
}
