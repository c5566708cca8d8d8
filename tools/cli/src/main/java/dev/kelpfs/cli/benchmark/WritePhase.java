package dev.kelpfs.cli.benchmark;

import dev.kelpfs.client.Assignment;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.client.NewFile;
import dev.kelpfs.core.FileId;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/**
 * The benchmark's write phase: writes files, each under a new id. A percentage of the files is deleted one second later
 * and omitted from the id list. Single-use. Source: docs/protocol/command-line.md, weed benchmark.
 */
final class WritePhase {
    private static final String TITLE = "Writing Benchmark";
    /** A MIME type that servers do not compress. */
    private static final String MIME = "image/bench";

    private static final int MAX_EXTRA_BYTES = 64;
    private static final int PERCENT = 100;
    private static final long DELETE_AFTER_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final BenchmarkPlan plan;
    private final KelpClient kelp;
    private final PhaseRun phase;
    private final PhaseCounters counters;
    private final RandomGenerator random;
    private final byte[] filler;
    private final AtomicLong next = new AtomicLong();
    private final AtomicInteger activeWriters = new AtomicInteger();
    private final DelayQueue<PendingDelete> pendingDeletes = new DelayQueue<>();

    WritePhase(BenchmarkPlan plan, KelpClient kelp, PhaseRun phase) {
        this.plan = plan;
        this.kelp = kelp;
        this.phase = phase;
        this.counters = new PhaseCounters(plan.requests());
        this.random = phase.context().random().get();
        this.filler = new byte[plan.fileBytes() + MAX_EXTRA_BYTES];
        random.nextBytes(filler);
        this.activeWriters.set(plan.concurrency());
    }

    PhaseReport run() throws IOException {
        try (BufferedWriter list = Files.newBufferedWriter(plan.list())) {
            return phase.run(TITLE, counters, () -> {
                try {
                    for (long i = next.getAndIncrement(); i < plan.requests(); i = next.getAndIncrement()) {
                        write(i, list);
                        deleteDueFiles();
                    }
                } finally {
                    activeWriters.decrementAndGet();
                }
                deleteRemaining();
            });
        }
    }

    private void write(long number, BufferedWriter list) throws IOException {
        byte[] content = content(number);
        long startNanos = phase.context().ticker().nanos();
        FileId id;
        try {
            Assignment assignment = kelp.assign(plan.placement(), 1);
            NewFile file = NewFile.of(content).ofType(MIME);
            kelp.upload(assignment, plan.fsync() ? file.synced() : file);
            id = assignment.id();
        } catch (KelpException e) {
            counters.failed();
            phase.failed("write " + number, e);
            return;
        }
        counters.completed(phase.context().ticker().since(startNanos).toNanos(), content.length);
        phase.printId(id.toString());
        if (random.nextInt(PERCENT) < plan.deletePercent()) {
            counters.addPlanned();
            pendingDeletes.add(new PendingDelete(id, phase.context().ticker().nanos() + DELETE_AFTER_NANOS, this));
        } else {
            synchronized (list) {
                list.write(id + "\n");
            }
        }
    }

    private byte[] content(long number) {
        byte[] content = new byte[plan.fileBytes() + random.nextInt(MAX_EXTRA_BYTES)];
        System.arraycopy(filler, 0, content, 0, content.length);
        byte[] head = ByteBuffer.allocate(Long.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(number)
                .array();
        System.arraycopy(head, 0, content, 0, Math.min(head.length, content.length));
        return content;
    }

    private void deleteDueFiles() {
        for (PendingDelete due = pendingDeletes.poll(); due != null; due = pendingDeletes.poll()) delete(due.id);
    }

    private void deleteRemaining() throws InterruptedException {
        while (activeWriters.get() > 0 || !pendingDeletes.isEmpty()) {
            PendingDelete due = pendingDeletes.poll(100, TimeUnit.MILLISECONDS);
            if (due != null) delete(due.id);
            else if (plan.deletePercent() == 0) return;
        }
    }

    private void delete(FileId id) {
        try {
            if (!kelp.delete(id)) throw new KelpException("already deleted");
            counters.completedUnmeasured();
        } catch (KelpException e) {
            counters.failed();
            phase.failed("delete of " + id, e);
        }
    }

    /** A file that is scheduled for deletion. Ordered by time only, so the ordering is inconsistent with equals. */
    private record PendingDelete(FileId id, long atNanos, WritePhase phase) implements Delayed {
        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(atNanos - phase.phase.context().ticker().nanos(), TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
        }
    }
}
