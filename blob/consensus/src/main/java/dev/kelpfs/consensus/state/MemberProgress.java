package dev.kelpfs.consensus.state;

import dev.kelpfs.core.ServerAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One master's replication progress, as seen by this master.
 *
 * @param isLeader whether it is the leader
 * @param contact its responsiveness to the leader
 * @param entriesBehind the number of log entries that it may be missing; known only to the leader
 * @param silentFor the time since its last response; known only to the leader, and empty for the leader itself
 */
public record MemberProgress(
        ServerAddress address,
        boolean isLeader,
        LeaderContact contact,
        OptionalLong entriesBehind,
        Optional<Duration> silentFor) {}
