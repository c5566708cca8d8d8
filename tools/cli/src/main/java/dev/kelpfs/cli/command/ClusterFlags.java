package dev.kelpfs.cli.command;

import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.flags.Flag;
import java.io.IOException;
import java.util.List;

/** Flags shared by tools that act as cluster clients, and the client options derived from them. */
public final class ClusterFlags {
    public static final Flag MASTER = Flag.text(
            "master",
            "localhost:9333",
            "comma-separated master addresses; one is enough, but listing all is recommended");
    public static final Flag COLLECTION = Flag.text("collection", "", "collection to store the files in");
    public static final Flag REPLICATION =
            Flag.text("replication", "", "replication, e.g. 001; defaults to the master's setting");
    public static final Flag DISK = Flag.text("disk", "", "disk type: hdd, ssd or a custom tag; defaults to hdd");

    private ClusterFlags() {}

    /**
     * Builds the client options.
     *
     * @param masters value of the {@link #MASTER} flag
     * @throws InvalidArgumentsException if the value contains no master address
     * @throws IOException if the configured certificates are unusable
     */
    public static ClientOptions options(ToolRun tool, String masters) throws IOException, InvalidArgumentsException {
        try {
            List<ServerAddress> addresses = ServerAddress.parseList(masters);
            if (addresses.isEmpty())
                throw new InvalidArgumentsException("-master is empty, expected host:port of a master");
            return ClientOptions.of(addresses).withTls(tool.tls());
        } catch (IllegalArgumentException e) {
            throw new InvalidArgumentsException("-master: " + e.getMessage());
        }
    }

    /** Returns the file placement specified by the collection, replication and disk flags. */
    public static Placement placement(Invocation invocation) throws InvalidArgumentsException {
        String replication = invocation.flags().text(REPLICATION.name());
        try {
            if (!replication.isEmpty()) ReplicaPlacement.parse(replication);
            return Placement.DEFAULT
                    .inCollection(invocation.flags().text(COLLECTION.name()))
                    .replicated(replication)
                    .onDisk(invocation.flags().text(DISK.name()));
        } catch (IllegalArgumentException e) {
            throw new InvalidArgumentsException(String.valueOf(e.getMessage()));
        }
    }

    /** Parses a TTL. */
    public static Ttl ttl(String text) throws InvalidArgumentsException {
        try {
            return Ttl.parse(text);
        } catch (IllegalArgumentException e) {
            throw new InvalidArgumentsException("-ttl: " + e.getMessage());
        }
    }
}
