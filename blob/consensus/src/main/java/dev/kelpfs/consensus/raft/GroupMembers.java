package dev.kelpfs.consensus.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The members of a Raft group.
 *
 * @param voters the members that elect the leader and count toward a quorum
 * @param learners the members that only receive the log
 */
public record GroupMembers(List<MemberId> voters, List<MemberId> learners) {
    /** The smallest number of voters that tolerates a failure. */
    public static final int MIN_FAULT_TOLERANT = 3;

    public GroupMembers {
        voters = List.copyOf(voters);
        learners = List.copyOf(learners);
    }

    /** Returns the voters, followed by the learners. */
    public List<MemberId> all() {
        return Stream.concat(voters.stream(), learners.stream()).toList();
    }

    /**
     * Returns the members after one has joined. It takes the place of any member at its address, whose state was lost.
     * A second member does not vote until a third joins, because two voters stop when either of them fails.
     */
    public GroupMembers with(MemberId joiner) {
        if (all().contains(joiner)) return this;
        Predicate<MemberId> isKept = member -> !member.address().equals(joiner.address());
        List<MemberId> newVoters =
                new ArrayList<>(voters.stream().filter(isKept).toList());
        List<MemberId> newLearners =
                new ArrayList<>(learners.stream().filter(isKept).toList());
        boolean replacesVoter = newVoters.size() < voters.size();
        newLearners.add(joiner);
        if (replacesVoter || newVoters.size() + newLearners.size() >= MIN_FAULT_TOLERANT) {
            newVoters.addAll(newLearners);
            newLearners.clear();
        }
        return new GroupMembers(newVoters, newLearners);
    }

    /** Returns the members with each one replaced. */
    public GroupMembers map(UnaryOperator<MemberId> replacement) {
        return new GroupMembers(
                voters.stream().map(replacement).toList(),
                learners.stream().map(replacement).toList());
    }

    /** Returns the members without the given one. */
    public GroupMembers without(MemberId removed) {
        Predicate<MemberId> isKept = member -> !member.equals(removed);
        return new GroupMembers(
                voters.stream().filter(isKept).toList(),
                learners.stream().filter(isKept).toList());
    }
}
