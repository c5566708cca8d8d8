package dev.kelpfs.sync.notify;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.sync.follow.Scope;
import dev.kelpfs.sync.follow.ScopeWalk;
import dev.kelpfs.sync.notify.NotificationQueue.RefusedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/**
 * Publishes existing files and directories to queues as if they had just been created, because a new receiver otherwise
 * sees only changes. Directories with credentials are skipped. Single-use.
 */
public final class ExistingEntries {
    private static final int MOST_NAMED = 10;

    private final List<NotificationQueue> queues;
    private final int parallel;
    private final Semaphore free;
    /** Guarded by {@code this}, as are all fields below. */
    @GuardedBy("this")
    private Optional<IOException> outage = Optional.empty();
    @GuardedBy("this")
    private final List<String> refused = new ArrayList<>();
    @GuardedBy("this")
    private long refusals;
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
    public record Told(long directories, long files, long refusals, List<String> refused, Optional<IOException> outage) {
        public Told {
            refused = List.copyOf(refused);
        }
    }

    private ExistingEntries(List<NotificationQueue> queues) {
        this.queues = List.copyOf(queues);
        this.parallel = queues.stream().mapToInt(NotificationQueue::parallel).min().orElse(1);
        this.free = new Semaphore(parallel);
    }

    /**
     * Publishes all entries below a directory.
     *
     * @param queues the destination queues; the caller closes them
     * @throws IOException if the filer cannot be read
     */
    public static Told tell(FilerClient filer, String directory, List<NotificationQueue> queues) throws IOException, InterruptedException {
        String buckets = filer.configuration().getDirBuckets();
        Scope scope = new Scope(directory, Scope.SECRETS, buckets.isEmpty() ? "/buckets" : buckets);
        ExistingEntries entries = new ExistingEntries(queues);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            ScopeWalk.visit(filer, scope, (entry, bytes) -> entries.take(entry, threads));
        } catch (IOException failed) {
            if (entries.told().outage.filter(failed::equals).isEmpty()) throw failed;
        }
        return entries.told();
    }

    private void take(Located entry, ExecutorService threads) throws IOException, InterruptedException {
        free.acquire();
        Optional<IOException> problem = told().outage;
        if (problem.isPresent()) {
            free.release();
            throw problem.get();
        }
        threads.execute(() -> {
            try {
                send(entry);
            } finally {
                free.release();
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
        } catch (RefusedException unwanted) {
            refused(entry.path() + " (" + unwanted.getMessage() + ")");
        } catch (IOException away) {
            broken(away);
        }
    }

    private synchronized void count(Located entry) {
        if (entry.entry().getIsDirectory()) directories++;
        else files++;
    }

    private synchronized void refused(String entry) {
        refusals++;
        if (refused.size() < MOST_NAMED) refused.add(entry);
    }

    private synchronized void broken(IOException away) {
        if (outage.isEmpty()) outage = Optional.of(away);
    }

    private synchronized Told told() {
        return new Told(directories, files, refusals, refused, outage);
    }
}
