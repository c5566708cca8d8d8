package dev.kelpfs.sync.notify;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.sync.follow.Scope;
import dev.kelpfs.sync.follow.ScopeWalk;
import dev.kelpfs.sync.notify.NotificationQueue.RejectedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/**
 * Backfills queues by publishing a create event for every existing file and directory; a new receiver otherwise sees
 * only future changes. Directories with credentials are skipped. Single-use.
 */
public final class ExistingEntries {
    private static final int MAX_EXAMPLES = 10;

    private final List<NotificationQueue> queues;
    private final int parallel;
    private final Semaphore permits;
    /** Guarded by {@code this}, as are all fields below. */
    @GuardedBy("this")
    private Optional<IOException> outage = Optional.empty();

    @GuardedBy("this")
    private final List<String> rejected = new ArrayList<>();

    @GuardedBy("this")
    private long rejections;

    @GuardedBy("this")
    private long directories;

    @GuardedBy("this")
    private long files;

    /**
     * Outcome of a run.
     *
     * @param rejections number of entries that a receiver rejected
     * @param rejected the first rejected entries, with reasons
     * @param outage the failure that ended the run early; empty if all entries were sent
     */
    public record Result(
            long directories, long files, long rejections, List<String> rejected, Optional<IOException> outage) {
        public Result {
            rejected = List.copyOf(rejected);
        }
    }

    private ExistingEntries(List<NotificationQueue> queues) {
        this.queues = List.copyOf(queues);
        this.parallel =
                queues.stream().mapToInt(NotificationQueue::parallel).min().orElse(1);
        this.permits = new Semaphore(parallel);
    }

    /**
     * Publishes all entries below a directory.
     *
     * @param queues the destination queues; the caller closes them
     * @throws IOException if the filer cannot be read
     */
    public static Result publish(FilerClient filer, String directory, List<NotificationQueue> queues)
            throws IOException, InterruptedException {
        Scope scope = Scope.of(filer, directory, Scope.SECRETS);
        ExistingEntries entries = new ExistingEntries(queues);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            ScopeWalk.visit(filer, scope, (entry, bytes) -> entries.submit(entry, threads));
        } catch (IOException e) {
            if (entries.result().outage.filter(e::equals).isEmpty()) throw e;
        }
        return entries.result();
    }

    private void submit(Located entry, ExecutorService threads) throws IOException, InterruptedException {
        permits.acquire();
        Optional<IOException> problem = result().outage;
        if (problem.isPresent()) {
            permits.release();
            throw problem.get();
        }
        threads.execute(() -> {
            try {
                send(entry);
            } finally {
                permits.release();
            }
        });
    }

    private void send(Located entry) {
        Notification created = Notification.of(new Change(0, Optional.empty(), Optional.of(entry), List.of()));
        try {
            for (NotificationQueue queue : queues) {
                if (queue.wants(created)) queue.send(created);
            }
            count(entry);
        } catch (RejectedException e) {
            rejected(entry.path() + " (" + e.getMessage() + ")");
        } catch (IOException failure) {
            recordOutage(failure);
        }
    }

    private synchronized void count(Located entry) {
        if (entry.entry().getIsDirectory()) directories++;
        else files++;
    }

    private synchronized void rejected(String entry) {
        rejections++;
        if (rejected.size() < MAX_EXAMPLES) rejected.add(entry);
    }

    private synchronized void recordOutage(IOException failure) {
        if (outage.isEmpty()) outage = Optional.of(failure);
    }

    private synchronized Result result() {
        return new Result(directories, files, rejections, rejected, outage);
    }
}
