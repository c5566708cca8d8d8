package dev.kelpfs.system;

import java.util.Locale;

/**
 * The faults that can be injected into a {@link ClusterUnderLoad}. Each starts with a healthy cluster and ends once it
 * is healthy again.
 */
enum Fault {
    LEADER_KILLED(cluster -> cluster.processes.leaderKilled()),
    FOLLOWER_KILLED(cluster -> cluster.processes.followerKilled()),
    VOLUME_SERVER_KILLED(cluster -> cluster.processes.volumeServerKilled()),
    LEADER_PAUSED(cluster -> cluster.processes.leaderPaused()),
    ONE_MASTER_RESTARTED_AFTER_THE_OTHER(cluster -> cluster.processes.rollingRestart()),
    ALL_RESTARTED(cluster -> cluster.processes.allRestarted()),
    ALL_KILLED(cluster -> cluster.processes.allKilled()),
    LEADER_ALONE(cluster -> cluster.network.leaderIsolated()),
    LEADER_STALLED(cluster -> cluster.network.leaderStalled()),
    LEADER_IS_NOT_HEARD(cluster -> cluster.network.leaderOutboundDropped()),
    LEADER_DOES_NOT_HEAR(cluster -> cluster.network.leaderInboundDropped()),
    CONNECTIONS_TO_THE_LEADER_REFUSED(cluster -> cluster.network.leaderConnectionsRefused()),
    FOLLOWER_ALONE(cluster -> cluster.network.followerIsolated()),
    EVERY_MASTER_ALONE(cluster -> cluster.network.allIsolated()),
    DIRECTORY_OF_A_MASTER_LOST(cluster -> cluster.members.directoryLost()),
    ONE_WIPED_WHILE_ANOTHER_IS_DOWN(cluster -> cluster.members.wipedWhileAnotherIsDown()),
    ALL_MASTERS_REPLACED(cluster -> cluster.members.allReplaced());

    private interface Scenario {
        void run(ClusterUnderLoad cluster) throws Exception;
    }

    private final Scenario scenario;

    Fault(Scenario scenario) {
        this.scenario = scenario;
    }

    void injectInto(ClusterUnderLoad cluster) throws Exception {
        scenario.run(cluster);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
