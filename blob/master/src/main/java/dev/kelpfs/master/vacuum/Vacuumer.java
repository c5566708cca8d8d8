package dev.kelpfs.master.vacuum;

import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.topology.VolumeView;
import dev.kelpfs.master.volumeserver.VolumeServerCalls;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Vacuums the requested volumes in parallel, with a per-server concurrency limit. Concurrent requests share the limits,
 * and a volume is never vacuumed by two requests at the same time. Thread-safe.
 */
public final class Vacuumer {
    private static final Logger LOG = LoggerFactory.getLogger(Vacuumer.class);
    /** Maximum number of volumes vacuumed concurrently. */
    private static final int MAX_CONCURRENT = 100;
    /** Maximum number of failures listed in a message. */
    private static final int MAX_LISTED_FAILURES = 5;

    /**
     * The result of a vacuum request.
     *
     * @param rewritten number of volumes compacted
     * @param clean number of volumes below the garbage threshold
     * @param skipped one message per skipped volume, with the reason
     * @param failures one message per failed volume
     */
    public record Summary(int rewritten, int clean, List<String> skipped, List<String> failures) {
        public Summary {
            skipped = List.copyOf(skipped);
            failures = List.copyOf(failures);
        }

        /** Returns a human-readable summary that includes the first few failures. */
        public String describe() {
            String listed = String.join("; ", failures.subList(0, Math.min(MAX_LISTED_FAILURES, failures.size())));
            int rest = failures.size() - Math.min(MAX_LISTED_FAILURES, failures.size());
            return rewritten + " volumes vacuumed, " + failures.size() + " failed"
                    + (failures.isEmpty() ? "" : ": " + listed + (rest > 0 ? "; and " + rest + " more" : ""));
        }
    }

    private final LiveTopology topology;
    private final VolumeVacuum vacuum;
    private final VacuumConcurrency concurrency;
    private final ExecutorService threads;
    private final BooleanSupplier isLeader;
    private final AtomicBoolean isSweeping = new AtomicBoolean();

    /**
     * Creates the vacuumer.
     *
     * @param threads must tolerate many blocked tasks
     * @param isLeader checked before each volume; once it returns false, the remaining volumes are cancelled
     * @param perServer maximum number of concurrent vacuums per server, at least 1
     * @param preallocateBytes disk space to preallocate for each compacted copy; 0 for none
     */
    public Vacuumer(
            LiveTopology topology,
            VolumeServerCalls servers,
            ExecutorService threads,
            BooleanSupplier isLeader,
            int perServer,
            long sizeLimitBytes,
            long preallocateBytes) {
        this.topology = topology;
        this.vacuum = new VolumeVacuum(topology, servers, threads, sizeLimitBytes, preallocateBytes);
        this.concurrency = new VacuumConcurrency(perServer);
        this.threads = threads;
        this.isLeader = isLeader;
    }

    /** Vacuums all volumes and waits for completion. Returns empty if another sweep is running. */
    public Optional<Summary> sweep(double garbageThreshold) throws InterruptedException {
        if (!isSweeping.compareAndSet(false, true)) return Optional.empty();
        try {
            return Optional.of(vacuum(new VacuumRequest(garbageThreshold, 0, "")));
        } finally {
            isSweeping.set(false);
        }
    }

    /** Vacuums the requested volumes and waits for completion. */
    public Summary vacuum(VacuumRequest request) throws InterruptedException {
        List<VolumeView> volumes = topology.volumes(request.filter());
        List<VolumeView> pending = new ArrayList<>();
        List<String> skipped = new ArrayList<>();
        int clean = 0;
        for (VolumeView volume : volumes) {
            switch (VacuumPolicy.evaluate(volume, request)) {
                case VacuumPolicy.Decision.Check() -> pending.add(volume);
                case VacuumPolicy.Decision.Clean() -> clean++;
                case VacuumPolicy.Decision.Skip(var reason) -> skipped.add("volume " + volume.id() + ": " + reason);
            }
        }
        Work work = new Work(request.garbageThreshold(), pending);
        work.run(Math.min(MAX_CONCURRENT, pending.size()));
        Summary summary = new Summary(work.rewritten.get(), clean + work.clean.get(), skipped, work.failures);
        if (summary.rewritten > 0 || !summary.failures.isEmpty()) LOG.info("{}", summary.describe());
        return summary;
    }

    /** The state of a running vacuum request. Its workers share one list of pending volumes. */
    private final class Work {
        private final double garbageThreshold;
        private final List<VolumeView> pending;
        private final AtomicInteger rewritten = new AtomicInteger();
        private final AtomicInteger clean = new AtomicInteger();
        private final List<String> failures = Collections.synchronizedList(new ArrayList<>());

        Work(double garbageThreshold, List<VolumeView> pending) {
            this.garbageThreshold = garbageThreshold;
            this.pending = pending;
        }

        void run(int workers) throws InterruptedException {
            CountDownLatch done = new CountDownLatch(workers);
            for (int i = 0; i < workers; i++) {
                try {
                    threads.execute(() -> {
                        try {
                            work();
                        } finally {
                            done.countDown();
                        }
                    });
                } catch (RejectedExecutionException e) {
                    done.countDown();
                }
            }
            try {
                done.await();
            } finally {
                cancelPending("this master is no longer the leader");
            }
        }

        private void cancelPending(String reason) {
            int left = concurrency.clear(pending);
            if (left > 0) failures.add(left + " more volumes: " + reason);
        }

        private void work() {
            try {
                while (true) {
                    Optional<VolumeView> next = concurrency.take(pending);
                    if (next.isEmpty()) return;
                    try {
                        vacuum(next.get());
                    } catch (RuntimeException e) {
                        LOG.error("Vacuum of volume {} failed", next.get().id(), e);
                        failures.add("volume " + next.get().id() + ": internal error; see the master log");
                    } finally {
                        concurrency.release(next.get());
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private void vacuum(VolumeView volume) throws InterruptedException {
            if (!isLeader.getAsBoolean()) {
                failures.add("volume " + volume.id() + ": leadership lost");
                cancelPending("leadership lost");
                return;
            }
            switch (vacuum.vacuum(volume, garbageThreshold)) {
                case VacuumOutcome.Compacted(int replicas) -> {
                    LOG.info("Vacuumed volume {} on {} servers", volume.id(), replicas);
                    rewritten.incrementAndGet();
                }
                case VacuumOutcome.Clean() -> clean.incrementAndGet();
                case VacuumOutcome.Failed(var reason) -> {
                    LOG.warn("Failed to vacuum volume {}: {}", volume.id(), reason);
                    failures.add("volume " + volume.id() + ": " + reason);
                }
            }
        }
    }
}
