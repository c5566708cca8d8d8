package dev.kelpfs.admin.health;

import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.ServerRpc;
import dev.kelpfs.admin.health.Problem.Check;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.kelp.FilerGroupGrpc;
import dev.kelpfs.wire.kelp.FilerGroupMember;
import dev.kelpfs.wire.kelp.FilerGroupStatus;
import dev.kelpfs.wire.kelp.FilerGroupStatusRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The state of metadata replication in one filer group.
 *
 * @param members the Raft group as its leader sees it; empty if there is no leader or the metadata is not replicated
 */
public record FilerGroupHealth(List<Member> members, List<Problem> problems) {
    /** A member counts as down if the leader has not heard from it for this long. */
    private static final long MAX_SILENT_MILLIS = 2000;

    private static final String LEADER = "leader";
    private static final String LEARNER = "learner";
    private static final Problem NO_FAILOVER =
            Check.FILERS.warning("a group of two filers does not fail over automatically; start a third");

    /**
     * A member of the Raft group.
     *
     * @param address its address with both ports
     * @param role leader, follower or learner
     * @param lagEntries the number of log entries that it lacks; -1 if unknown
     */
    public record Member(String address, String role, long lagEntries, boolean isDown) {
        private static Member of(FilerGroupMember member, String leader) {
            return new Member(
                    member.getAddress(),
                    member.getAddress().equals(leader) ? LEADER : member.getIsVoter() ? "follower" : LEARNER,
                    member.getLagEntries(),
                    member.getSilentMillis() > MAX_SILENT_MILLIS);
        }

        public boolean isVoter() {
            return !role.equals(LEARNER);
        }

        String http() {
            return ServerAddress.parse(address).http();
        }

        @Override
        public String toString() {
            String state = isDown ? ": down" : lagEntries > 0 ? ": " + lagEntries + " entries behind" : "";
            return role + " " + http() + state;
        }
    }

    /**
     * Queries the filers, and then the leader that they follow.
     *
     * @param filers the addresses of the group's filers that are connected to the masters
     */
    public static FilerGroupHealth fetch(ServerRpc rpc, List<ServerAddress> filers) {
        List<Problem> problems = new ArrayList<>();
        List<FilerGroupStatus> statuses = new ArrayList<>();
        for (ServerAddress filer : filers) status(rpc, filer, problems).ifPresent(statuses::add);
        if (statuses.stream().allMatch(status -> status.getRaftGroup().isEmpty()))
            return new FilerGroupHealth(List.of(), problems);
        // Only the leader's own word counts: a learner keeps naming a leader that has died.
        List<Member> members = statuses.stream()
                .map(FilerGroupStatus::getLeader)
                .filter(leader -> !leader.isEmpty())
                .distinct()
                .flatMap(leader -> status(rpc, ServerAddress.parse(leader), new ArrayList<>())
                        .filter(status -> status.getLeader().equals(leader))
                        .stream())
                .findFirst()
                .map(status -> status.getMembersList().stream()
                        .map(member -> Member.of(member, status.getLeader()))
                        .toList())
                .orElse(List.of());
        if (members.isEmpty()) {
            problems.add(Check.FILERS.critical(
                    "there is no metadata leader, so the filers reject all requests; start a majority of them,"
                            + " or if that majority is permanently gone, run weed filer.recover"));
        }
        members.stream()
                .filter(Member::isDown)
                .forEach(member ->
                        problems.add(Check.FILERS.warning("filer " + member.http() + " is down; restart it, or if it is"
                                + " permanently gone, run cluster.filers -forget=" + member.http())));
        if (members.size() == 2) problems.add(NO_FAILOVER);
        return new FilerGroupHealth(members, problems);
    }

    private static Optional<FilerGroupStatus> status(ServerRpc rpc, ServerAddress filer, List<Problem> problems) {
        try {
            FilerGroupStatus status = rpc.call(
                    "replication status request",
                    "filer",
                    filer,
                    Health.TIMEOUT,
                    FilerGroupGrpc::newBlockingStub,
                    stub -> stub.status(FilerGroupStatusRequest.getDefaultInstance()));
            if (!status.getProblem().isEmpty())
                problems.add(Check.FILERS.warning("filer " + filer.http() + " is not serving: " + status.getProblem()));
            return Optional.of(status);
        } catch (ServerCallException e) {
            // SeaweedFS filers and filers with an external store are never members of a Raft group.
            if (!e.isUnsupported()) problems.add(Check.FILERS.warning(String.valueOf(e.getMessage())));
            return Optional.empty();
        }
    }

    /** Returns whether there is a leader, if one is needed, and every member serves requests. */
    public boolean isServing() {
        return problems.stream().allMatch(NO_FAILOVER::equals);
    }

    public Optional<Member> leader() {
        return members.stream().filter(member -> member.role.equals(LEADER)).findFirst();
    }
}
