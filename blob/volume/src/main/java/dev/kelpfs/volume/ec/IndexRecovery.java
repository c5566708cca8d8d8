package dev.kelpfs.volume.ec;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.storage.ec.EcFileKind;
import dev.kelpfs.storage.ec.EcStore;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.volume.copy.FileFetcher;
import java.io.IOException;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Fetches the missing index for local shards from another shard holder. The shards cannot be served without it.
 * Thread-safe.
 */
final class IndexRecovery {
    private final EcStore store;
    private final ShardLocations locations;
    private final FileFetcher files;
    private final Supplier<String> self;

    IndexRecovery(EcStore store, ShardLocations locations, FileFetcher files, Supplier<String> self) {
        this.store = store;
        this.locations = locations;
        this.files = files;
        this.self = self;
    }

    /**
     * Fetches a volume's index.
     *
     * @throws IOException if no server has a usable index
     */
    void fetch(VolumeName name, BooleanSupplier cancelled) throws IOException {
        Set<ServerAddress> holders = new LinkedHashSet<>();
        for (List<ServerAddress> servers : locations.holdersNow(name.id()).values()) holders.addAll(servers);
        holders.removeIf(server -> server.http().equals(self.get()));
        IOException last = new IOException(
                "the shard index of volume " + name + " is missing, and no other server has its shards");
        for (ServerAddress server : holders) {
            try {
                store.receive(
                        name,
                        0,
                        EnumSet.allOf(EcFileKind.class),
                        OptionalInt.empty(),
                        Optional.empty(),
                        RemoteShardFiles.from(server, name, files, 0, cancelled));
                return;
            } catch (IOException e) {
                last = e;
            }
        }
        throw last;
    }
}
