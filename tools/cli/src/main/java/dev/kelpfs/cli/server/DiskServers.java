package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.cli.server.DiskLayout.Domain;
import dev.kelpfs.cli.server.DiskLayout.Group;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.filer.FilerConfig;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.SettingSource;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.master.PeerSettings;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.ServerSettings;
import dev.kelpfs.volume.VolumeServerConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The servers of a process whose disks are failure domains: a volume server for each disk and, unless the masters are on
 * other machines, a master and a filer on each of the first three. They form an ordinary cluster, which provides
 * replication, repair and failover; {@link DiskSupervisor} runs them.
 *
 * <p>Source: docs/several-disks.md, How it works.
 *
 * @param holdsMetadata whether this process has all the masters
 */
record DiskServers(DiskLayout layout, boolean holdsMetadata) {
    private static final String AUTO = "auto";
    private static final String SERVER = "server";

    static final Flag FLAG = Flag.text(
            "failureDomain",
            "",
            "what may fail without losing data: device or directory keeps replicas and metadata on different disks in"
                    + " -dir; server does not; auto chooses device for new directories on three or more devices;"
                    + " defaults to what the directories were set up with");

    /** The flag for {@code weed mini}. */
    static final Flag AUTOMATIC = FLAG.withDefault(AUTO);

    /** Flags whose one value cannot apply to several servers. */
    private static final List<String> VOLUME_CONFLICTS =
            List.of("volume.id", "volume.publicUrl", "volume.port.public", "volume.dir.idx");

    private static final List<String> METADATA_CONFLICTS =
            List.of("master.dir", "filer.port.public", "filer.localSocket");

    /**
     * The place of a server that runs on one disk.
     *
     * @param sharedPorts the well-known ports, which lead to whichever server of this kind is running
     * @param whenStarted runs once the servers of all usable disks have started
     */
    record Placement(
            DiskLayout layout,
            Group group,
            ServerAddress address,
            Optional<ServerSettings> sharedPorts,
            Runnable whenStarted) {
        Placement thenRun(Runnable action) {
            return new Placement(layout, group, address, sharedPorts, action);
        }
    }

    /**
     * Returns the servers that the flags and the directories call for, or empty if all directories belong to one server.
     *
     * @param metadata supplies the well-known addresses of this process's master and filer, by role
     * @throws StartException if the flags contradict each other or the directories
     */
    static Optional<DiskServers> select(ServerSetup setup, Supplier<Map<String, ServerAddress>> metadata)
            throws StartException {
        SettingSource flags = setup.flags();
        Disk disk = setup.context().disk().get();
        DirectoryFlags directories = setup.directories();
        List<Path> paths = directories.paths("dir", flags.text("dir"));
        String choice = flags.text(FLAG.name());
        Optional<Domain> recorded = DiskLayout.recordedDomain(disk, paths);
        Optional<Domain> requested = switch (choice) {
            case "", AUTO, SERVER -> Optional.empty();
            case "device" -> Optional.of(Domain.DEVICE);
            case "directory" -> Optional.of(Domain.DIRECTORY);
            default ->
                throw flags.invalid(FLAG.name(), "must be server, device, directory or auto, got \"" + choice + "\"");
        };
        if (recorded.isPresent()
                && (choice.equals(SERVER) || !requested.or(() -> recorded).equals(recorded))) {
            throw new StartException("the directories were set up with -failureDomain="
                    + recorded.get().name().toLowerCase(Locale.ROOT) + ", which cannot be changed; remove the flag");
        }
        boolean isOptional = recorded.isEmpty() && requested.isEmpty();
        if (isOptional && (!choice.equals(AUTO) || paths.size() < DiskLayout.METADATA_DISKS)) return Optional.empty();
        boolean holdsMetadata = flags.isOn("master")
                && flags.parse("master.peers", MasterConfig::parsePeers).isEmpty();
        DiskLayout layout = new DiskLayout(
                disk,
                paths,
                recorded.or(() -> requested).orElse(Domain.DEVICE),
                holdsMetadata ? metadata.get() : Map.of(),
                path -> directories.prepare("dir", path.toString()));
        DiskServers servers = new DiskServers(layout, holdsMetadata);
        Optional<String> obstacle = servers.obstacle(setup);
        if (obstacle.isEmpty()) return Optional.of(servers);
        if (isOptional) return Optional.empty();
        throw new StartException("the disks cannot be failure domains: " + obstacle.get());
    }

    private Optional<String> obstacle(ServerSetup setup) throws StartException {
        SettingSource flags = setup.flags();
        if (!flags.isOn("volume")) return Optional.of("-volume=false leaves them without data");
        List<String> conflicts = new ArrayList<>(VOLUME_CONFLICTS);
        if (holdsMetadata) conflicts.addAll(METADATA_CONFLICTS);
        for (String flag : conflicts) {
            if (flags.isGiven(flag)) return Optional.of("each has its own servers, so remove -" + flag);
        }
        if (!holdsMetadata) return Optional.empty();
        if (layout.isNew() && layout.groups().size() < DiskLayout.METADATA_DISKS) {
            return Optional.of("metadata needs " + DiskLayout.METADATA_DISKS + " disks, but -dir has "
                    + layout.groups().size() + "; directories on one device count as one");
        }
        if (layout.isNew() && layout.hasData())
            return Optional.of("they hold the data of one server; start with empty directories and restore a backup");
        if (FilerCommand.hasConfiguredStore(setup)
                || !MasterCommand.directory(setup, "master.dir").isEmpty())
            return Optional.of("filer.toml or master.toml keeps the metadata elsewhere; remove that setting");
        return Optional.empty();
    }

    /** Returns a directory that can be used now, for files that may be lost. */
    Path usableDirectory() {
        List<Group> groups = layout.groups();
        return groups.stream()
                .filter(group -> layout.problem(group).isEmpty())
                .findFirst()
                .orElse(groups.getFirst())
                .directories()
                .getFirst();
    }

    /** Returns the addresses of the masters or filers whose well-known ports are given. */
    static List<ServerAddress> metadataServers(ServerSettings shared) {
        return IntStream.range(0, DiskLayout.METADATA_DISKS)
                .mapToObj(number -> address(shifted(shared, number + 1, number)))
                .toList();
    }

    static ServerAddress address(ServerSettings server) {
        return new ServerAddress(
                server.ip(), server.listeners().httpPort(), server.listeners().grpcPort());
    }

    private static ServerSettings shifted(ServerSettings server, int ports, int metricsPorts) {
        Listeners listeners = server.listeners();
        return server.withListeners(new Listeners(
                listeners.bindHost(),
                listeners.httpPort() + ports,
                listeners.grpcPort() + ports,
                listeners.metricsHost(),
                listeners.metricsPort().isPresent()
                        ? OptionalInt.of(listeners.metricsPort().getAsInt() + metricsPorts)
                        : OptionalInt.empty()));
    }

    /** Returns the servers of all disks, in start order. */
    List<Component> components(ServerSetup setup, CombinedSettings settings) throws StartException {
        List<Component> components = new ArrayList<>();
        for (Group group : layout.groups()) {
            boolean hasMetadata = holdsMetadata && group.number() < DiskLayout.METADATA_DISKS;
            if (hasMetadata) components.add(master(setup, settings, group));
            components.add(volumeServer(setup, settings, group, hasMetadata));
            if (hasMetadata && CombinedSettings.hasFiler(setup.invocation().flags()))
                components.add(filer(setup, settings, group));
        }
        return components;
    }

    private Component master(ServerSetup setup, CombinedSettings settings, Group group) throws StartException {
        SettingSource flags = setup.flags(ServerCommand.MASTER);
        ServerSettings shared = settings.masterServer();
        ServerSettings own = shifted(shared, group.number() + 1, group.number());
        MasterConfig config =
                MasterCommand.config(setup, flags, own, group.directories().getFirst());
        PeerSettings peers = config.get(MasterConfig.PEERS);
        config = config.with(
                MasterConfig.PEERS, new PeerSettings(metadataServers(shared), peers.election(), peers.bootstrap()));
        if (flags.text("defaultReplication").isEmpty())
            config = config.with(MasterConfig.DEFAULT_REPLICATION, ReplicaPlacement.parse("001"));
        return placed(MasterCommand.component(config), group, own, Optional.of(shared));
    }

    private Component volumeServer(ServerSetup setup, CombinedSettings settings, Group group, boolean hasMaster)
            throws StartException {
        VolumeServerConfig all = settings.volume().orElseThrow();
        ServerSettings own = shifted(all.server(), group.number(), group.number());
        // The first server of a disk serves its metrics. Those of the first disk are part of the process's.
        if (!hasMaster && group.number() > 0 && setup.metricsPort().isPresent())
            own = own.withListeners(
                    own.listeners().withMetrics(setup.metricsPort().getAsInt() + group.number()));
        VolumeServerConfig config = withMemoryShare(all, layout.groups().size())
                .withServer(own)
                .with(
                        VolumeServerConfig.DIRECTORIES,
                        all.get(VolumeServerConfig.DIRECTORIES).stream()
                                .filter(directory -> group.directories().contains(directory.path()))
                                .toList())
                .with(VolumeServerConfig.SHARES_EVENT_LOOPS, true)
                .with(VolumeServerConfig.WARMS_UP, all.get(VolumeServerConfig.WARMS_UP) && group.number() == 0);
        if (holdsMetadata && !setup.flags().isGiven("volume.preStopSeconds"))
            config = config.with(VolumeServerConfig.PRE_STOP, Duration.ZERO);
        return placed(VolumeCommand.component(config), group, own, Optional.empty());
    }

    /** Returns the settings for one of several volume servers that divide the memory of the process. */
    static VolumeServerConfig withMemoryShare(VolumeServerConfig all, int servers) {
        return all.with(VolumeServerConfig.BODY_MEMORY_BYTES, all.get(VolumeServerConfig.BODY_MEMORY_BYTES) / servers)
                .with(VolumeServerConfig.IMAGE_MEMORY_BYTES, all.get(VolumeServerConfig.IMAGE_MEMORY_BYTES) / servers)
                .with(
                        VolumeServerConfig.MANIFEST_MEMORY_BYTES,
                        all.get(VolumeServerConfig.MANIFEST_MEMORY_BYTES) / servers);
    }

    private Component filer(ServerSetup setup, CombinedSettings settings, Group group) throws StartException {
        ServerSettings shared = settings.filerServer();
        ServerSettings own = shifted(shared, group.number() + 1, group.number());
        FilerConfig config = settings.filer(own, group.directories().getFirst());
        return placed(
                FilerNotifications.of(new StandbyFiler(config).component(), setup.configuration()),
                group,
                own,
                Optional.of(shared));
    }

    private Component placed(Component component, Group group, ServerSettings own, Optional<ServerSettings> shared) {
        return component.on(new Placement(layout, group, address(own), shared, () -> {}));
    }
}
