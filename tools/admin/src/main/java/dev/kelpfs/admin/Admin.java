package dev.kelpfs.admin;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.rpc.RpcChannels;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * A connection to a cluster for administration. It connects on first use. Use one instance per administrator or job,
 * since it owns the admin lock, which {@link #close} releases. Thread-safe.
 *
 * @param filerGroup the filer group to administer; empty for filers without a group
 * @param random a cryptographically strong, thread-safe random generator
 */
public record Admin(
        MasterRpc masters,
        ServerRpc servers,
        CurrentFiler filer,
        AdminLock lock,
        String filerGroup,
        InstantSource clock,
        Ticker ticker,
        RandomGenerator random)
        implements AutoCloseable {
    /**
     * Where to find a cluster.
     *
     * @param masters master addresses, at least one
     * @param filer the filer to use; empty to discover one through the masters
     * @param filerGroup filer group name; empty for filers without a group
     * @param timeout how long each request tries to find the leader
     * @param tls TLS settings for connections to filers and volume servers
     */
    public record Options(
            List<ServerAddress> masters,
            Optional<ServerAddress> filer,
            String filerGroup,
            Duration timeout,
            ClientTls tls) {
        public Options {
            masters = List.copyOf(masters);
            if (masters.isEmpty()) throw new IllegalArgumentException("at least one master address is required");
        }

        /** Creates options that discover a filer without a group. */
        public Options(List<ServerAddress> masters, Duration timeout, ClientTls tls) {
            this(masters, Optional.empty(), "", timeout, tls);
        }
    }

    /**
     * Creates a connection.
     *
     * @param clientName lock holder name shown to other administrators
     * @param channels owned by the caller
     */
    public static Admin connect(
            Options options,
            String clientName,
            RpcChannels channels,
            InstantSource clock,
            Ticker ticker,
            RandomGenerator random) {
        MasterRpc masters = new MasterRpc(options.masters, channels, ticker, options.timeout);
        return new Admin(
                masters,
                masters.servers(),
                new CurrentFiler(options.filer, masters, options.filerGroup, options.tls),
                new AdminLock(masters, clientName, ticker),
                options.filerGroup,
                clock,
                ticker,
                random);
    }

    public RpcChannels channels() {
        return servers.channels();
    }

    @Override
    public void close() {
        lock.close();
        filer.close();
    }

    /** Throws unless the admin lock is held and will remain so for a few seconds. */
    public void requireLock() throws CommandException {
        if (lock.confirm()) return;
        throw new CommandException(
                lock.isLost() ? lock.lossMessage() : "changing the cluster requires the admin lock; run lock first");
    }
}
