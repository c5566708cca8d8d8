package dev.kelpfs.consensus.membership;

import dev.kelpfs.consensus.bootstrap.StoredIdentity;
import dev.kelpfs.consensus.raft.RaftSettings.ElectionTimeout;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.rpc.RpcChannels;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.random.RandomGenerator;

/**
 * The settings and dependencies that a master needs to participate in a cluster.
 *
 * @param directory the state directory
 * @param peers all masters in {@code -peers}, including this one
 * @param bootstrap whether a majority of the peers may create a new cluster; ignored if the master already has one
 * @param threads runs calls to other masters; owned by the caller
 */
public record QuorumSetting(
        Path directory,
        ServerAddress address,
        List<ServerAddress> peers,
        boolean bootstrap,
        ElectionTimeout election,
        Disk disk,
        Ticker ticker,
        RandomGenerator random,
        RpcChannels channels,
        ExecutorService threads) {
    /**
     * Returns whether the master has no peers and has never been a Raft member. Such a master becomes the leader
     * immediately and uses a local log.
     */
    public boolean isStandalone() throws IOException {
        return peers.size() == 1 && !StoredIdentity.isClusterMember(disk, directory);
    }

    /** Returns the settings of a master without peers that has bound another address. */
    QuorumSetting withAddress(ServerAddress bound) {
        return new QuorumSetting(
                directory, bound, List.of(bound), bootstrap, election, disk, ticker, random, channels, threads);
    }
}
