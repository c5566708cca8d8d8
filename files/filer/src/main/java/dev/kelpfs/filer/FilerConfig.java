package dev.kelpfs.filer;

import dev.kelpfs.core.Durability;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filer.http.HttpSettings;
import dev.kelpfs.namespace.rules.DefaultPlacement;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.external.DatabaseConfig;
import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.SecuritySettings;
import dev.kelpfs.serving.ServerSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Filer settings.
 *
 * @param store the directory of the embedded store, whose parent must exist; if empty, metadata is kept in memory and
 *     lost when the filer stops
 * @param database an external database to use instead of the embedded store
 * @param group the filer group; filers in a group share one namespace
 * @param buckets the directory that holds the buckets
 * @param placement default placement for data when no rule or parameter applies
 * @param http HTTP settings, some of which are also reported to gRPC clients
 * @param remoteEndpoints which remote storage endpoints may be accessed
 * @param durability when changes are acknowledged, for all protocols and gateways
 * @param storeDecorator wraps the opened store, for example to inject faults, since no store uses the injected disk
 */
public record FilerConfig(
        ServerSettings server,
        List<ServerAddress> masters,
        Optional<Path> store,
        Optional<DatabaseConfig> database,
        String group,
        EntryPath buckets,
        DefaultPlacement placement,
        HttpSettings http,
        EndpointPolicy remoteEndpoints,
        Durability durability,
        UnaryOperator<EntryStore> storeDecorator) {
    public FilerConfig {
        masters = List.copyOf(masters);
        if (masters.isEmpty())
            throw new IllegalArgumentException("a master address is required; specify one with -master");
    }

    /** Returns settings with the defaults of {@code weed filer}. */
    public static FilerConfig of(ServerSettings server, List<ServerAddress> masters, Path store) {
        return of(server, masters, Optional.of(store));
    }

    /** Like {@link #of}, but keeps metadata in memory, where it is lost when the filer stops. */
    public static FilerConfig inMemory(ServerSettings server, List<ServerAddress> masters) {
        return of(server, masters, Optional.empty());
    }

    private static FilerConfig of(ServerSettings server, List<ServerAddress> masters, Optional<Path> store) {
        return new FilerConfig(
                server,
                masters,
                store,
                Optional.empty(),
                "",
                EntryPath.parse("/buckets"),
                DefaultPlacement.NONE,
                HttpSettings.DEFAULT,
                EndpointPolicy.CONFIGURED,
                Durability.DURABLE,
                UnaryOperator.identity());
    }

    /** Returns a copy with different signing keys and white list. */
    public FilerConfig withSecurity(SecuritySettings value) {
        return new FilerConfig(
                server.withSecurity(value),
                masters,
                store,
                database,
                group,
                buckets,
                placement,
                http,
                remoteEndpoints,
                durability,
                storeDecorator);
    }

    public FilerConfig withListeners(Listeners value) {
        return new FilerConfig(
                server.withListeners(value),
                masters,
                store,
                database,
                group,
                buckets,
                placement,
                http,
                remoteEndpoints,
                durability,
                storeDecorator);
    }

    /** Returns a copy with different HTTP settings. */
    public FilerConfig withHttp(HttpSettings value) {
        return new FilerConfig(
                server,
                masters,
                store,
                database,
                group,
                buckets,
                placement,
                value,
                remoteEndpoints,
                durability,
                storeDecorator);
    }

    /** Returns a copy with a different filer group. */
    public FilerConfig withGroup(String name) {
        return new FilerConfig(
                server,
                masters,
                store,
                database,
                name,
                buckets,
                placement,
                http,
                remoteEndpoints,
                durability,
                storeDecorator);
    }

    /** Returns a copy with a different remote storage endpoint policy. */
    public FilerConfig withRemoteEndpoints(EndpointPolicy allowed) {
        return new FilerConfig(
                server, masters, store, database, group, buckets, placement, http, allowed, durability, storeDecorator);
    }

    /** Returns a copy with a different durability. */
    public FilerConfig withDurability(Durability value) {
        return new FilerConfig(
                server,
                masters,
                store,
                database,
                group,
                buckets,
                placement,
                http,
                remoteEndpoints,
                value,
                storeDecorator);
    }

    /** Returns a copy that wraps the opened store. */
    public FilerConfig withStoreDecorator(UnaryOperator<EntryStore> value) {
        return new FilerConfig(
                server, masters, store, database, group, buckets, placement, http, remoteEndpoints, durability, value);
    }

    /** Returns a copy that stores metadata in an external database. */
    public FilerConfig withDatabase(DatabaseConfig choice) {
        return new FilerConfig(
                server,
                masters,
                store,
                Optional.of(choice),
                group,
                buckets,
                placement,
                http,
                remoteEndpoints,
                durability,
                storeDecorator);
    }
}
