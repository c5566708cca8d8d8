package dev.kelpfs.consensus.state;

import dev.kelpfs.core.ServerAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One master's replication progress, as seen by this master.
 *
 * @param isLeader whether the member is the leader
 * @param contact whether the member is responding to the leader
 * @param entriesBehind the member's maximum replication lag, in log entries; known only to the leader
 * @param silentFor the time since the member's last response; known only to the leader, and empty for the leader itself
 */
public record MemberProgress(
        ServerAddress address,
        boolean isLeader,
        LeaderContact contact,
        OptionalLong entriesBehind,
        Optional<Duration> silentFor) {}
