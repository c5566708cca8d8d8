package dev.kelpfs.cli.sync;

import com.google.protobuf.ByteString;
import dev.kelpfs.cli.command.FilerAccess;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.sync.follow.DesiredState;
import dev.kelpfs.sync.follow.Follower;
import dev.kelpfs.sync.follow.FollowerStatus;
import dev.kelpfs.sync.follow.ReportFiles;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reports follower status to the source filers for display in the console, and applies the state requested by console
 * users.
 */
final class FollowerReports {
    private static final int FILE_MODE = 0600;
    /** Interval between polls of the desired state. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private static final int POLLS_PER_REPORT = (int) (ReportFiles.PERIOD.toSeconds() / POLL_INTERVAL.toSeconds());

    private final Invocation invocation;
    private final ToolRun tool;
    private final List<? extends Follower> followers;
    private final Map<String, DesiredState> lastDesiredStates = new HashMap<>();
    /** Connected filers, keyed by address. */
    private final Map<String, FilerClient> filers = new HashMap<>();

    FollowerReports(Invocation invocation, ToolRun tool, List<? extends Follower> followers) {
        this.invocation = invocation;
        this.tool = tool;
        this.followers = followers;
    }

    /** Runs until the thread is interrupted. */
    void run() {
        try {
            for (int round = 0; true; round++) {
                for (Follower follower : followers) exchange(follower, round % POLLS_PER_REPORT == 0);
                invocation.context().ticker().sleep(POLL_INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            filers.values().forEach(FilerClient::close);
        }
    }

    private void exchange(Follower follower, boolean isReportDue) {
        FollowerStatus status = follower.status();
        // For commands with a single filer, the source is a directory path, so take the address from -filer.
        String source = status.source().startsWith("/") ? invocation.flags().text("filer") : status.source();
        try {
            FilerClient filer = filers.get(source);
            if (filer == null) {
                filer = FilerAccess.connect(tool, ServerAddress.parseList(source));
                filers.put(source, filer);
            }
            boolean isChanged = applyDesiredState(follower, filer, name(status));
            if (isReportDue || isChanged) report(follower.status(), filer);
        } catch (IOException e) {
            // The follower cannot reach this filer either, and already reports the outage.
        } catch (IllegalArgumentException e) {
            // The changes come from a queue, so there is no filer to report to.
        }
    }

    /**
     * Applies the desired state to the follower.
     *
     * @return whether the desired state changed
     */
    private boolean applyDesiredState(Follower follower, FilerClient filer, String report) throws IOException {
        DesiredState desired = DesiredState.find(filer, report);
        DesiredState before = lastDesiredStates.put(report, desired);
        // Always reconcile the paused state: the follower's own read at startup may have raced with an update.
        if (follower.status().isPaused() != desired.isPaused()) follower.setPaused(desired.isPaused());
        if (desired.equals(before == null ? DesiredState.DEFAULT : before)) return false;
        // Ignore retry and skip requests on the first poll: a restart retries all failed paths anyway, and a skipped
        // path may have changed since.
        if (before != null && desired.retried().isAfter(before.retried())) follower.retryFailed();
        if (before != null) desired.skippedSince(before).forEach(follower::skip);
        return true;
    }

    private void report(FollowerStatus status, FilerClient filer) throws IOException {
        ByteString text = ByteString.copyFromUtf8(FollowerRun.json(status));
        Entry file = NewEntries.inline(
                        text, FILE_MODE, invocation.context().clock().instant())
                .build();
        filer.create(new EntryName(ReportFiles.DIRECTORY.toString(), name(status))
                .creation(file)
                .build());
    }

    private static String name(FollowerStatus status) {
        return ReportFiles.name(status.target(), status.directory());
    }
}
