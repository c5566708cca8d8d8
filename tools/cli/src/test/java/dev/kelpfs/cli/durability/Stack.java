package dev.kelpfs.cli.durability;

import static dev.kelpfs.filer.cluster.ClusterBuilder.LOOPBACK;

import dev.kelpfs.core.Durability;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filer.FilerConfig;
import dev.kelpfs.filer.cluster.Cluster;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.ClusterRuntime;
import dev.kelpfs.filer.cluster.Member;
import dev.kelpfs.filer.cluster.ServerFactory;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.master.growth.GrowthSettings;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.s3.S3Config;
import dev.kelpfs.s3.S3Server;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.webdav.WebDavConfig;
import dev.kelpfs.webdav.WebDavServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A master, volume servers, a filer and gateways that keep all their state on one disk. */
final class Stack implements AutoCloseable {
    static final String BUCKET = "/buckets/data";
    static final Identities IDENTITIES = Identities.parse("""
            {"identities": [{"name": "anonymous", "actions": ["Admin"]},
              {"name": "tester", "actions": ["Admin"], "credentials": [{"accessKey": "tester", "secretKey": "secret"}]}]}
            """, _ -> "");

    private static final GrowthSettings TWO_VOLUMES = new GrowthSettings(2, 2, 2, 2, 0.9, false, false);

    /**
     * How the servers are deployed.
     *
     * @param hasLocalVolumes whether the filer shares a process with a volume server
     * @param hasLocalGateways whether the gateways share the filer's process
     * @param replicas 1 or 2, which is also the number of volume servers
     * @param isDurableOnApply whether the metadata store syncs every write, as a database server does
     */
    record Layout(boolean hasLocalVolumes, boolean hasLocalGateways, int replicas, boolean isDurableOnApply) {
        static final Layout ONE_PROCESS = new Layout(true, true, 1, false);
        static final Layout SEPARATE_PROCESSES = new Layout(false, false, 2, false);

        Layout withLocalGateways() {
            return new Layout(hasLocalVolumes, true, replicas, isDurableOnApply);
        }
    }

    private final ClusterRuntime runtime;
    private final Disk disk;
    private final Layout layout;
    private final LoggedStore store;
    private final Cluster cluster = new Cluster();
    private final List<Member> volumeServers = new ArrayList<>();
    private final Member s3;
    private Optional<Member> webDav = Optional.empty();

    /**
     * Starts the servers on a disk that is empty, or was left by the stack that made the earlier store writes.
     *
     * @param filerTicker paces the filer's background syncs and deletions
     */
    Stack(
            ClusterRuntime runtime,
            Disk disk,
            Layout layout,
            Durability durability,
            List<List<StoreChange>> earlier,
            Ticker filerTicker)
            throws IOException {
        this.runtime = runtime;
        this.disk = disk;
        this.layout = layout;
        this.store = new LoggedStore(disk, layout.isDurableOnApply(), earlier);
        add(ClusterBuilder.master(
                Path.of("/master"),
                config -> config.with(MasterConfig.GROWTH, TWO_VOLUMES)
                        .with(
                                MasterConfig.DEFAULT_REPLICATION,
                                ReplicaPlacement.parse("00" + (layout.replicas() - 1)))));
        for (int i = 0; i < layout.replicas(); i++) {
            Path data = Path.of("/data" + i);
            disk.createDirectories(data);
            volumeServers.add(add(ClusterBuilder.volumeServer(data, config -> config)));
        }
        ServerFactory filer = ServerFactory.filer(
                FilerConfig.inMemory(LOOPBACK, List.of(cluster.master().address()))
                        .with(FilerConfig.DURABILITY, durability)
                        .with(FilerConfig.STORE_DECORATOR, _ -> store),
                () -> {});
        cluster.add(
                layout.hasLocalVolumes() ? filer : filer.withoutLocalVolumes(),
                () -> runtime.environment(disk, filerTicker));
        S3Config objects = new S3Config(LOOPBACK, IDENTITIES).with(S3Config.BUCKETS, List.of("data"));
        s3 = add(context -> (layout.hasLocalGateways()
                        ? S3Server.start(objects, context.files(), context.environment())
                        : S3Server.start(objects, List.of(filer()), context.environment()))
                .server());
    }

    Member add(ServerFactory factory) throws IOException {
        return cluster.add(factory, () -> runtime.environment(disk));
    }

    Layout layout() {
        return layout;
    }

    ServerAddress master() {
        return cluster.master().address();
    }

    ServerAddress filer() {
        return cluster.filer().address();
    }

    ServerAddress s3() {
        return s3.address();
    }

    /** Starts the WebDAV server on first use. */
    synchronized ServerAddress webDav() throws IOException {
        WebDavConfig config = new WebDavConfig(LOOPBACK, IDENTITIES);
        if (webDav.isEmpty())
            webDav = Optional.of(add(context -> layout.hasLocalGateways()
                    ? WebDavServer.of(config).start(context.files(), context.environment())
                    : WebDavServer.of(config).start(List.of(filer()), context.environment())));
        return webDav.get().address();
    }

    List<ServerAddress> volumeServers() {
        return volumeServers.stream().map(Member::address).toList();
    }

    List<List<StoreChange>> storeWrites() {
        return store.writes();
    }

    List<FileId> chunks(String key) {
        return store.find(EntryPath.parse(BUCKET + "/" + key)).stream()
                .flatMap(entry -> entry.getChunksList().stream())
                .map(chunk -> ChunkIds.of(chunk).orElseThrow())
                .toList();
    }

    /** Waits until the filer has deleted the data that earlier changes replaced. */
    void awaitDeletions() throws InterruptedException {
        Await.until("replaced data is deleted", Await.MAX_TIMEOUT, () -> store.lastNumber(Journal.DELETIONS) == 0);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
