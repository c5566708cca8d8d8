package dev.kelpfs.filer;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filer.http.HttpSettings;
import dev.kelpfs.namespace.rules.DefaultPlacement;
import dev.kelpfs.namespace.store.external.DatabaseChoice;
import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.SecuritySettings;
import dev.kelpfs.serving.ServerSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The settings of a filer.
 *
 * @param store the directory of the embedded store, whose parent exists; empty keeps names in memory, for as long as the filer runs
 * @param database used instead of the embedded store
 * @param group filer group; filers of a group subscribe to each other's changes
 * @param buckets the directory that holds the buckets
 * @param placement placement for data without rules or parameters
 * @param http settings of the HTTP interface; some are sent to gRPC clients too
 * @param remoteEndpoints which remote storages may be reached
 */
public record FilerConfig(
        ServerSettings server, List<ServerAddress> masters, Optional<Path> store, Optional<DatabaseChoice> database, String group,
        EntryPath buckets, DefaultPlacement placement, HttpSettings http, EndpointPolicy remoteEndpoints) {
    public FilerConfig {
        masters = List.copyOf(masters);
        if (masters.isEmpty()) throw new IllegalArgumentException("a master address is required; specify one with -master");
    }

    /** Settings with the defaults of {@code weed filer}. */
    public static FilerConfig of(ServerSettings server, List<ServerAddress> masters, Path store) {
        return of(server, masters, Optional.of(store));
    }

    /** The same without a directory: names are in memory, and end with the filer. */
    public static FilerConfig inMemory(ServerSettings server, List<ServerAddress> masters) {
        return of(server, masters, Optional.empty());
    }

    private static FilerConfig of(ServerSettings server, List<ServerAddress> masters, Optional<Path> store) {
        return new FilerConfig(
                server, masters, store, Optional.empty(), "", EntryPath.parse("/buckets"), DefaultPlacement.NONE, HttpSettings.DEFAULT,
                EndpointPolicy.CONFIGURED);
    }

    /** A copy with other keys and another white list. */
    public FilerConfig withSecurity(SecuritySettings changed) {
        return new FilerConfig(server.withSecurity(changed), masters, store, database, group, buckets, placement, http, remoteEndpoints);
    }

    public FilerConfig withListeners(Listeners changed) {
        return new FilerConfig(server.withListeners(changed), masters, store, database, group, buckets, placement, http, remoteEndpoints);
    }

    /** A copy with other HTTP settings. */
    public FilerConfig withHttp(HttpSettings changed) {
        return new FilerConfig(server, masters, store, database, group, buckets, placement, changed, remoteEndpoints);
    }

    /** A copy for another group of filers. */
    public FilerConfig withGroup(String name) {
        return new FilerConfig(server, masters, store, database, name, buckets, placement, http, remoteEndpoints);
    }

    /** A copy that reaches other remote storages. */
    public FilerConfig withRemoteEndpoints(EndpointPolicy allowed) {
        return new FilerConfig(server, masters, store, database, group, buckets, placement, http, allowed);
    }

    /** A copy that keeps names in a database. */
    public FilerConfig withDatabase(DatabaseChoice choice) {
        return new FilerConfig(server, masters, store, Optional.of(choice), group, buckets, placement, http, remoteEndpoints);
    }
}
