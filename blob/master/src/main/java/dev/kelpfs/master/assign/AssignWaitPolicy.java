package dev.kelpfs.master.assign;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.master.growth.Growth;
import java.time.Duration;

/**
 * Decides whether an assign request should keep waiting and, if not, how to respond. Has no side effects. Source:
 * docs/protocol/master.md, Assigning file ids.
 *
 * <p>Shortly after an election, missing servers may still connect, so requests wait for them. After this grace period,
 * requests fail immediately with a description of what the topology lacks. Requests always wait for volumes that are
 * being created. The grace period is longer while no server has connected, because the whole cluster is probably still
 * starting, which can be slow on a busy host.
 *
 * @param maxWait the timeout for any wait
 * @param maxServerWait the timeout when waiting for servers
 * @param newLeaderAge the grace period after an election
 * @param firstServerAge the grace period while no server has connected
 */
public record AssignWaitPolicy(
        Duration maxWait, Duration maxServerWait, Duration newLeaderAge, Duration firstServerAge) {
    public static final AssignWaitPolicy DEFAULT = new AssignWaitPolicy(
            Duration.ofSeconds(10), Duration.ofSeconds(9), Duration.ofSeconds(10), Duration.ofMinutes(1));

    /** The condition that a request is waiting on. */
    sealed interface Situation {
        /** There is a writable volume, but file keys are still being reserved. */
        record WaitingForKeys() implements Situation {}

        /** New volumes exist but are not in the registry yet. */
        record WaitingForRegistry(AssignOptions options) implements Situation {}

        /** Volume growth is in progress or has just finished. */
        record Growing(AssignOptions options, Growth.Result result) implements Situation {}

        /** There is no writable volume, and automatic growth is disabled. */
        record GrowthDisabled(AssignOptions options) implements Situation {}

        /** The known servers cannot satisfy the placement constraints. */
        record Impossible(AssignOptions options, String reason, boolean dataCenterKnown) implements Situation {}

        /** No known server has the requested disk type. */
        record NoServer(AssignOptions options, String reason) implements Situation {}

        /** The known servers have no free slots. */
        record NoSlots(AssignOptions options, String reason) implements Situation {}

        /** Required servers are currently unresponsive. */
        record Unavailable(AssignOptions options, String reason) implements Situation {}
    }

    /** The request's next action. */
    sealed interface Step {
        record Respond(AssignOutcome outcome) implements Step {}

        /**
         * Re-evaluate the request after the next topology change, or after {@code maxWait}.
         *
         * @param growAgain whether to discard the finished growth operation and start a new one
         */
        record Wait(Duration maxWait, boolean growAgain) implements Step {}
    }

    Step next(Situation state, Duration leaderAge, Duration waited) {
        Duration left = maxWait.minus(waited);
        Duration newUntil = state instanceof Situation.NoServer ? firstServerAge : newLeaderAge;
        Duration leftForServers = leaderAge.compareTo(newUntil) < 0 ? maxServerWait.minus(waited) : Duration.ZERO;
        return switch (state) {
            case Situation.WaitingForKeys() ->
                left.isPositive()
                        ? new Step.Wait(left, false)
                        : retryLater(
                                "file keys are still being reserved; see the master's log for the cause of the delay");
            case Situation.WaitingForRegistry(var options) -> waitForRegistry(options, left);
            case Situation.GrowthDisabled(var options) ->
                new Step.Respond(new AssignOutcome.Rejected(notFound(options)
                        + "no writable volumes, and growth is disabled by master.volume_growth.disable;"
                        + " create some with /vol/grow"));
            case Situation.Impossible(var options, var reason, var dataCenterKnown) ->
                leftForServers.isPositive()
                        ? new Step.Wait(leftForServers, false)
                        : new Step.Respond(
                                dataCenterKnown
                                        ? new AssignOutcome.Rejected(notFound(options) + reason)
                                        : new AssignOutcome.UnknownDataCenter(reason));
            case Situation.NoServer(var options, var reason) ->
                leftForServers.isPositive()
                        ? new Step.Wait(leftForServers, false)
                        : new Step.Respond(new AssignOutcome.Rejected(
                                notFound(options) + reason,
                                options.key().diskType().equals(DiskType.HDD)));
            case Situation.NoSlots(var options, var reason) ->
                leftForServers.isPositive()
                        ? new Step.Wait(leftForServers, false)
                        : new Step.Respond(noSlots(options, reason));
            case Situation.Unavailable(var options, var reason) ->
                leftForServers.isPositive()
                        ? new Step.Wait(leftForServers, false)
                        : retryLater("no writable volumes for {" + options.key().describe()
                                + "}, and none can be created right now: " + reason);
            case Situation.Growing(var options, var result) -> afterGrowth(options, result, left, leftForServers);
        };
    }

    private Step afterGrowth(AssignOptions options, Growth.Result result, Duration left, Duration leftForServers) {
        return switch (result) {
            case Growth.Result.Running() ->
                left.isPositive()
                        ? new Step.Wait(left, false)
                        : retryLater("no writable volumes for {" + options.key().describe()
                                + "}, volume growth in progress");
            // The new volumes become writable as soon as the registry contains them.
            case Growth.Result.Grown _ -> waitForRegistry(options, left);
            case Growth.Result.Failed(var reason) ->
                retryLater("no writable volumes for {" + options.key().describe()
                        + "}, growth failed and will be retried: " + reason);
            case Growth.Result.Impossible(var reason) ->
                leftForServers.isPositive()
                        ? new Step.Wait(leftForServers, true)
                        : new Step.Respond(new AssignOutcome.Rejected(notFound(options) + reason));
            case Growth.Result.NoSlots(var reason) ->
                leftForServers.isPositive()
                        ? new Step.Wait(leftForServers, true)
                        : new Step.Respond(noSlots(options, reason));
        };
    }

    private static Step waitForRegistry(AssignOptions options, Duration left) {
        return left.isPositive()
                ? new Step.Wait(left, false)
                : retryLater("no writable volumes for {" + options.key().describe()
                        + "}, new ones are not in the registry yet");
    }

    private static AssignOutcome noSlots(AssignOptions options, String reason) {
        return new AssignOutcome.Rejected(notFound(options) + "No writable volumes and no free volumes left for {"
                + options.key().describe() + "}: " + reason);
    }

    private static Step retryLater(String reason) {
        return new Step.Respond(new AssignOutcome.RetryLater(reason, 1));
    }

    private static String notFound(AssignOptions options) {
        return "failed to find writable volumes for " + options.key().describe() + " error: ";
    }
}
