package dev.kelpfs.namespace.recovery;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.changelog.RetentionPolicy;
import dev.kelpfs.namespace.changelog.StoreTransaction;
import dev.kelpfs.namespace.store.EntryReader;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.DirectorySnapshot;
import dev.kelpfs.wire.kelp.RestoreJob;
import dev.kelpfs.wire.kelp.RestoreJob.Phase;
import dev.kelpfs.wire.kelp.RestoreJobOrBuilder;
import dev.kelpfs.wire.kelp.RestoreLease;
import dev.kelpfs.wire.kelp.RestoreRequest;
import dev.kelpfs.wire.kelp.RestoreStep;
import dev.kelpfs.wire.kelp.RestoreStep.Action;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Plans, starts and runs restores. A restore begins with a lease in the {@link RetentionPolicy}, which stops the release
 * of any data that it may need. It then checks that all data exists, and only then changes entries. Its progress is
 * committed with each batch, so the next leader continues it. Thread-safe.
 */
public final class RestoreJobs {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreJobs.class);
    private static final int BATCH_ENTRIES = 500;
    private static final int BATCH_BYTES = 1 << 20;
    private static final int MAX_RUNNING = 16;
    private static final int MAX_ENDED = 32;
    private static final int MAX_SEARCH_ROUNDS = 8;

    /** How long a restore is retried without any progress before it fails. */
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(2);

    private final RecoveryStore metadata;
    private final RecoveryData data;
    private final LatestVersionRule versionRule;

    /** By id, the jobs whose last attempt failed: as they were then, and since when they have failed in that state. */
    private final Map<Long, Stall> stalls = new ConcurrentHashMap<>();

    private record Stall(RestoreJob job, Instant since) {}

    RestoreJobs(RecoveryStore metadata, RecoveryData data, LatestVersionRule versionRule) {
        this.metadata = metadata;
        this.data = data;
        this.versionRule = versionRule;
    }

    /** Visits what a restore would do now, parents first. Unchanged entries are left out. */
    public void plan(RestoreRequest request, ItemVisitor<RestoreStep> visitor) throws NamespaceException, IOException {
        RetentionPolicy policy = metadata.policy();
        plan(RestoreScope.of(request, metadata, policy, metadata.nowNanos()), visitor);
    }

    private void plan(RestoreScope scope, ItemVisitor<RestoreStep> visitor) throws NamespaceException, IOException {
        Optional<EntryPath> cursor = Optional.empty();
        do {
            RestorePlan plan = new RestorePlan(metadata, data, scope, PathPage.PARENTS_FIRST, cursor);
            for (RestorePlan.Step step : plan.steps) {
                Entry entry = step.past().entry().isPresent()
                        ? step.past().entry().orElseThrow()
                        : metadata.store().find(step.path()).orElse(Entry.getDefaultInstance());
                visitor.visit(RestoreStep.newBuilder()
                        .setAction(step.action())
                        .setPath(step.path().toString())
                        .setIsDirectory(EntryMode.isDirectory(entry))
                        .setBytes(entry.getAttributes().getFileSize())
                        .setChangedNanos(step.past().changedNanos())
                        .build());
            }
            cursor = plan.next;
        } while (cursor.isPresent());
    }

    /** Starts a restore, which {@link #runAll} carries out. Repeating the request while it runs returns the same job. */
    public RestoreJob start(RestoreRequest request) throws NamespaceException, IOException {
        metadata.log().awaitCurrent();
        long now = metadata.log().settledNanos();
        RestoreJob job = metadata.change((changes, policy, _) -> {
            for (RestoreLease lease : policy.state().getRestoresList()) {
                RestoreJob running = read(changes.steps().stored(), lease.getId());
                if (running.getRequest().equals(request)) return running;
            }
            if (policy.state().getRestoresCount() >= MAX_RUNNING)
                throw new NamespaceException(Reason.BUSY, MAX_RUNNING + " restores are running; try again later");
            // An idle group's log may trail the clock.
            RestoreScope scope = RestoreScope.of(
                    request, metadata, policy, Math.max(now, Math.min(request.getAtNanos(), metadata.nowNanos())));
            policy.replace(
                    changes.steps(),
                    policy.state().toBuilder()
                            .addRestores(RestoreLease.newBuilder()
                                    .setId(policy.nextId())
                                    .setPath(scope.root().toString())
                                    .setAfterNanos(scope.afterNanos())
                                    .setSnapshot(scope.snapshot()
                                            .map(DirectorySnapshot::getId)
                                            .orElse(0L))));
            return put(
                    changes.steps(),
                    RestoreJob.newBuilder()
                            .setId(policy.nextId())
                            .setRequest(request)
                            .setStartedNanos(scope.startedNanos()));
        });
        LOG.info(
                "restore {} requested: {}",
                job.getId(),
                TextFormat.printer().emittingSingleLine(true).printToString(request));
        return job;
    }

    /** Returns a restore that is running or has ended recently. */
    public RestoreJob get(long id) throws NamespaceException, IOException {
        metadata.log().awaitCurrent();
        return read(metadata.store(), id);
    }

    /** Stops a restore after its current batch, unless it has ended. What it has restored stays. */
    public RestoreJob cancel(long id) throws NamespaceException, IOException {
        return metadata.change((changes, policy, _) -> {
            RestoreJob job = read(changes.steps().stored(), id);
            return hasEnded(job) ? job : end(changes.steps(), policy, failed(job, "cancelled"));
        });
    }

    /** Runs the started restores to their end. The leader calls this periodically, from one thread. */
    public void runAll() throws NamespaceException, IOException {
        List<RestoreLease> leases = metadata.log().retention().state().getRestoresList();
        stalls.keySet().retainAll(leases.stream().map(RestoreLease::getId).toList());
        for (RestoreLease lease : leases) {
            try {
                run(get(lease.getId()), lease);
            } catch (NamespaceException e) {
                if (e.reason() != Reason.PRECONDITION_FAILED) fail(lease, e, e.reason() == Reason.BUSY);
            } catch (InterruptedIOException e) {
                throw e;
            } catch (IOException | RuntimeException e) {
                fail(lease, e, e instanceof IOException);
            }
        }
    }

    private void fail(RestoreLease lease, Exception cause, boolean mayPass) throws NamespaceException, IOException {
        RestoreJob job = get(lease.getId());
        Instant now = metadata.clock().instant();
        Stall known = stalls.get(job.getId());
        if (known == null || !known.job.equals(job)) {
            known = new Stall(job, now);
            stalls.put(job.getId(), known);
            if (mayPass)
                LOG.warn("restore {} was interrupted and will be retried: {}", job.getId(), cause.getMessage());
        }
        boolean hasStalled = now.isAfter(known.since.plus(STALL_TIMEOUT));
        if (!hasEnded(job) && (!mayPass || hasStalled)) advance(job, failed(job, String.valueOf(cause.getMessage())));
    }

    private void run(RestoreJob stored, RestoreLease lease) throws NamespaceException, IOException {
        RestoreScope scope = RestoreScope.of(stored, lease, metadata.policy());
        RestoreJob job = stored;
        // Planning takes half of a restore, so the check's first page is used again unless memory is short.
        Reference<RestorePlan> checkedPage = new SoftReference<>(null);
        if (job.getPhase() == Phase.CHECKING) {
            checkedPage = new SoftReference<>(
                    new RestorePlan(metadata, data, scope, PathPage.PARENTS_FIRST, Optional.empty()));
            job = advance(job, checked(job, scope, checkedPage));
        }
        if (job.getPhase() == Phase.REMOVING) {
            checkedPage.clear();
            job = runPhase(job, scope, PathPage.CHILDREN_FIRST, checkedPage, Phase.RESTORING);
        }
        if (job.getPhase() == Phase.RESTORING) runPhase(job, scope, PathPage.PARENTS_FIRST, checkedPage, Phase.DONE);
    }

    private RestorePlan page(
            RestoreScope scope, Comparator<EntryPath> order, Optional<EntryPath> cursor, Reference<RestorePlan> first)
            throws NamespaceException, IOException {
        RestorePlan known = cursor.isEmpty() ? first.get() : null;
        return known != null ? known : new RestorePlan(metadata, data, scope, order, cursor);
    }

    private RestoreJob.Builder checked(RestoreJob job, RestoreScope scope, Reference<RestorePlan> first)
            throws NamespaceException, IOException {
        RestoreJob.Builder checked =
                job.toBuilder().setPhase(scope.request().getRemoveNewer() ? Phase.REMOVING : Phase.RESTORING);
        long lost = 0;
        EntryPath latestPath = scope.root();
        long latestNanos = 0;
        Optional<EntryPath> cursor = Optional.empty();
        do {
            RestorePlan plan = page(scope, PathPage.PARENTS_FIRST, cursor, first);
            checked.setPlanned(checked.getPlanned() + plan.steps.size());
            for (RestorePlan.Step step : plan.steps) {
                if (step.action() != Action.LOST) continue;
                lost++;
                if (step.past().changedNanos() < latestNanos) continue;
                latestPath = step.path();
                latestNanos = step.past().changedNanos();
            }
            cursor = plan.next;
        } while (cursor.isPresent());
        if (lost == 0 || scope.request().getSkipLost()) return checked;
        String problem = "the data of " + lost + " files is gone, such as " + latestPath + "; nothing was changed";
        if (latestNanos != 0)
            problem += ". The earliest time that works is " + RecoveryStore.text(earliest(scope, latestNanos));
        return failed(job, problem);
    }

    /** Returns the first time from a candidate on at which no data is lost. The next state of a file may be lost too. */
    private long earliest(RestoreScope scope, long candidate) throws NamespaceException, IOException {
        RetentionPolicy policy = metadata.policy();
        long certain = Math.max(policy.state().getEvictedUntilNanos(), policy.purgedUntilNanos(scope.root()));
        long[] time = {candidate};
        for (int round = 0; round < MAX_SEARCH_ROUNDS; round++) {
            long tried = time[0];
            plan(
                    new RestoreScope(
                            scope.request(),
                            scope.root(),
                            scope.target(),
                            tried,
                            scope.startedNanos(),
                            Optional.empty()),
                    step -> {
                        if (step.getAction() == Action.LOST) time[0] = Math.max(time[0], step.getChangedNanos());
                    });
            if (time[0] == tried) return tried;
            time[0] = Math.max(time[0], Math.min(certain, scope.startedNanos()));
        }
        return scope.startedNanos();
    }

    private RestoreJob runPhase(
            RestoreJob stored,
            RestoreScope scope,
            Comparator<EntryPath> order,
            Reference<RestorePlan> first,
            Phase next)
            throws NamespaceException, IOException {
        RestoreJob job = stored;
        Optional<EntryPath> cursor =
                Optional.of(job.getCursor()).filter(text -> !text.isEmpty()).map(EntryPath::parseStored);
        do {
            RestorePlan plan = page(scope, order, cursor, first);
            for (int from = 0; from < plan.steps.size(); ) {
                int to = from;
                for (int bytes = 0; to < plan.steps.size() && to - from < BATCH_ENTRIES && bytes < BATCH_BYTES; to++)
                    bytes += plan.steps.get(to).past().serialized().size();
                job = new RestoreBatch(metadata, data, versionRule, scope, plan, plan.steps.subList(from, to))
                        .apply(job);
                while (!plan.steps.get(from).path().toString().equals(job.getCursor())) from++;
                from++;
            }
            cursor = plan.next;
        } while (cursor.isPresent());
        return advance(job, job.toBuilder().setPhase(next).clearCursor());
    }

    private RestoreJob advance(RestoreJob job, RestoreJob.Builder next) throws NamespaceException, IOException {
        RestoreJob stored = metadata.change((changes, policy, _) -> {
            requireUnchanged(changes.steps(), job);
            return hasEnded(next) ? end(changes.steps(), policy, next) : put(changes.steps(), next);
        });
        if (hasEnded(stored))
            LOG.info(
                    "restore ended: {}",
                    TextFormat.printer().emittingSingleLine(true).printToString(stored));
        return stored;
    }

    private static RestoreJob end(StoreTransaction transaction, RetentionPolicy policy, RestoreJob.Builder job) {
        List<Long> ended = new ArrayList<>(policy.state().getEndedRestoresList());
        ended.add(job.getId());
        if (ended.size() > MAX_ENDED) transaction.putValue(key(ended.removeFirst()), ByteString.EMPTY);
        policy.replace(
                transaction,
                policy.state().toBuilder()
                        .clearEndedRestores()
                        .addAllEndedRestores(ended)
                        .clearRestores()
                        .addAllRestores(policy.state().getRestoresList().stream()
                                .filter(lease -> lease.getId() != job.getId())
                                .toList()));
        return put(transaction, job);
    }

    private static RestoreJob.Builder failed(RestoreJob job, String problem) {
        return job.toBuilder().setPhase(Phase.FAILED).setProblem(problem);
    }

    private static boolean hasEnded(RestoreJobOrBuilder job) {
        return job.getPhase() == Phase.DONE || job.getPhase() == Phase.FAILED;
    }

    static void requireUnchanged(StoreTransaction transaction, RestoreJob job) throws NamespaceException, IOException {
        if (!read(transaction.stored(), job.getId()).equals(job))
            throw new NamespaceException(Reason.PRECONDITION_FAILED, "restore " + job.getId() + " has moved on");
    }

    static RestoreJob put(StoreTransaction transaction, RestoreJob.Builder job) {
        RestoreJob stored = job.build();
        transaction.putValue(key(stored.getId()), stored.toByteString());
        return stored;
    }

    private static RestoreJob read(EntryReader store, long id) throws NamespaceException, IOException {
        return RestoreJob.parseFrom(store.value(key(id))
                .orElseThrow(() -> RecoveryStore.invalid("restore " + id + " is not among the recent restores")));
    }

    private static ByteString key(long id) {
        return ByteString.copyFromUtf8("kelp.restore." + id);
    }
}
