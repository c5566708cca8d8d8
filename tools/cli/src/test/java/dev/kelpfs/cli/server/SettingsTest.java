package dev.kelpfs.cli.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.cli.FakeWorld;
import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.EnvironmentKeys;
import dev.kelpfs.cli.command.FlagWarnings;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.Durability;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.disk.ForwardingDisk;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.filer.FilerConfig;
import dev.kelpfs.filer.http.HttpSettings;
import dev.kelpfs.flags.CommandLine;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.flags.ParseResult;
import dev.kelpfs.flags.Setting;
import dev.kelpfs.identity.AccessKey;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.master.MasterFollowerServer;
import dev.kelpfs.master.PeerSettings;
import dev.kelpfs.master.repair.EncodingSettings;
import dev.kelpfs.master.repair.RepairSettings;
import dev.kelpfs.s3.S3Config;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.LocalSocket;
import dev.kelpfs.serving.ServerSettings;
import dev.kelpfs.volume.DataDirectorySettings;
import dev.kelpfs.volume.DataDirectorySettings.MinFree;
import dev.kelpfs.volume.VolumeServerConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SettingsTest {
    private final FakeWorld world = new FakeWorld();

    private Invocation invocation(Command command, String... arguments) {
        return invocation(world, command, arguments);
    }

    private static Invocation invocation(FakeWorld world, Command command, String... arguments) {
        ParseResult read =
                new CommandLine(command.flags(), Map.of(), world.context().files()).read(List.of(arguments));
        assertThat(read).isInstanceOf(ParseResult.Parsed.class);
        FlagValues global = FlagValues.defaults(FlagTable.global(List.of()));
        return new Invocation(command, global, ((ParseResult.Parsed) read).values(), List.of(), world.context());
    }

    /** Validates a command line as startup does, without starting its servers. */
    private void run(Command command, String... arguments) throws StartException {
        Invocation invocation = invocation(command, arguments);
        Servers servers = (Servers) command.action();
        servers.roles().of(invocation.flags());
        ServerProcess.components(servers, new ServerSetup(invocation, Configuration.of(world.environment)));
    }

    private MasterConfig master(String... arguments) throws StartException {
        return MasterCommand.config(
                new ServerSetup(invocation(MasterCommand.COMMAND, arguments), Configuration.of(world.environment)));
    }

    private VolumeServerConfig volume(String... arguments) throws StartException {
        return VolumeCommand.config(
                new ServerSetup(invocation(VolumeCommand.COMMAND, arguments), Configuration.of(world.environment)));
    }

    private CombinedSettings server(String... arguments) throws StartException {
        return new CombinedSettings(
                new ServerSetup(invocation(ServerCommand.COMMAND, arguments), Configuration.of(world.environment)));
    }

    /** Records the layout as a start with these flags does. */
    private CombinedSettings onDisks(String... flags) throws Exception {
        CombinedSettings settings =
                server(Stream.concat(Stream.of("-dir=/a,/b,/c", "-failureDomain=directory"), Stream.of(flags))
                        .toArray(String[]::new));
        DiskLayout layout = settings.disks().orElseThrow().layout();
        for (DiskLayout.Group group : layout.groups()) {
            if (layout.problem(group).isEmpty()) layout.record(group);
        }
        return settings;
    }

    @Test
    void metadataOnDisksKeepsOnlyTheMasterPort() throws Exception {
        onDisks("-ip=localhost");
        onDisks("-ip=localhost", "-filer", "-filer.port=7000");
        onDisks("-ip=10.0.0.1", "-filer");
        assertThatThrownBy(() -> onDisks("-ip=10.0.0.1", "-master.port=7000"))
                .hasMessageContaining("master on port 9333, which cannot change to 7000");
        assertThatThrownBy(() -> onDisks("-ip=localhost", "-master.peers=localhost:9333,b:9333,c:9333"))
                .hasMessageContaining("set up with their own masters");
    }

    @Test
    void disksOfALargerClusterNeedItsMastersAndTheFirstDirectory() throws Exception {
        String[] flags = {"-ip=a", "-filer", "-master.peers=a:9333,b:9333,c:9333"};
        assertThat(onDisks(flags).master()).isPresent();
        assertThatThrownBy(() -> onDisks("-ip=a")).hasMessageContaining("set up as part of a larger cluster");
        world.disk.deleteTree(Path.of("/a"));
        assertThatThrownBy(onDisks(flags)::master).hasMessageContaining("holds the metadata, but /a is missing");
        assertThatThrownBy(onDisks(flags)::filer).hasMessageContaining("holds the metadata, but /a is missing");
    }

    @Test
    void miniMakesThreeDevicesFailureDomainsByDefault() throws Exception {
        assertThat(disksOfMini("/a,/b,/c")).isPresent();
        assertThat(disksOfMini("/a/1,/a/2,/b")).as("two devices").isEmpty();
    }

    /** Each directory in the root is the mount point of a device. */
    private Optional<DiskServers> disksOfMini(String directories) throws StartException {
        FakeWorld machine = new FakeWorld(new ForwardingDisk(new MemoryDisk()) {
            @Override
            public Optional<Object> device(Path path) {
                return Optional.of(path.getNameCount() == 0 ? "" : path.getName(0));
            }
        });
        Invocation flags = invocation(machine, MiniCommand.COMMAND, "-ip=localhost", "-dir=" + directories);
        return new CombinedSettings(new ServerSetup(flags, Configuration.of(machine.environment))).disks();
    }

    @Test
    void miniListensOnLocalhostByDefault() {
        assertThat(MiniCommand.host("")).isEqualTo("localhost");
        assertThat(MiniCommand.host("127.0.0.1")).isEqualTo("127.0.0.1");
        assertThat(MiniCommand.host("0.0.0.0")).as("the detected address").isEmpty();
    }

    @Test
    void leaderHeartbeatsAtLeastThreeTimesPerElectionTimeout() throws StartException {
        assertThat(master().get(MasterConfig.PEERS).election().heartbeat()).isEqualTo(Duration.ofMillis(100));
        assertThat(master("-heartbeatInterval=20ms")
                        .get(MasterConfig.PEERS)
                        .election()
                        .heartbeat())
                .isEqualTo(Duration.ofMillis(20));
        assertThat(master("-electionTimeout=3s")
                        .get(MasterConfig.PEERS)
                        .election()
                        .heartbeat())
                .isEqualTo(Duration.ofMillis(300));
        assertThat(master("-electionTimeout=3s", "-heartbeatInterval=2s")
                        .get(MasterConfig.PEERS)
                        .election()
                        .heartbeat())
                .isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void adviceUsesFlagNamesOfRunningCommand() {
        String advice = "is another server there? Choose another -port, or -ip, or read the well-known page";
        assertThat(ServerProcess.rename(advice, "volume", ServerCommand.COMMAND.flags()))
                .isEqualTo(advice.replace("-port", "-volume.port"));
        assertThat(ServerProcess.rename(advice, "volume", VolumeCommand.COMMAND.flags()))
                .isEqualTo(advice);
    }

    /** Regression test: gateways running with a filer had no certificates, because only the filer's were loaded. */
    @Test
    void embeddedGatewaysUseTheirOwnCertificates() throws StartException {
        assertThat(((Servers) FilerCommand.COMMAND.action())
                        .roles()
                        .of(invocation(FilerCommand.COMMAND, "-s3", "-webdav", "-sftp")
                                .flags()))
                .containsOnly("filer", "s3", "webdav", "sftp");
        assertThat(ServerCommand.roles(invocation(ServerCommand.COMMAND, "-s3").flags()))
                .containsOnly("master", "volume", "filer", "s3");
        assertThat(((Servers) FilerCommand.COMMAND.action())
                        .roles()
                        .of(invocation(FilerCommand.COMMAND).flags()))
                .containsOnly("filer");
    }

    @Test
    void missingCertificateIsBlamedOnItsFlag() throws StartException {
        S3Config s3 = server("-s3", "-s3.cert.file=absent.crt", "-s3.key.file=absent.key")
                .s3()
                .orElseThrow();

        assertThatThrownBy(() -> s3.get(S3Config.HTTPS).orElseThrow().settings().server("s3"))
                .hasMessageContaining("absent.crt (set by -s3.cert.file) does not exist");
    }

    @Test
    void masterFlagDefaultsMatchConfigDefaults() throws StartException {
        assertThat(master().server())
                .isEqualTo(MasterConfig.defaults("10.0.0.7", Path.of("/tmp")).server());
        assertThat(master().get(MasterConfig.DIRECTORY)).isEqualTo(Path.of("/tmp"));
        assertThat(master().get(MasterConfig.PEERS)).isEqualTo(PeerSettings.NONE);
        assertThat(master().get(MasterConfig.REPAIR)).isEqualTo(RepairSettings.DEFAULT);
        assertThat(master().get(MasterConfig.ENCODING)).isEqualTo(EncodingSettings.DEFAULT);
    }

    @Test
    void maintenanceScriptsComeFromTheConfiguration() throws StartException {
        world.environment.put("WEED_MASTER_MAINTENANCE_SCRIPTS", "ec.encode -fullPercent=95");
        world.environment.put("WEED_MASTER_MAINTENANCE_SLEEP_MINUTES", "5");
        assertThat(master().get(MasterConfig.SCRIPTS)).isEqualTo("ec.encode -fullPercent=95");
        assertThat(master().get(MasterConfig.SCRIPT_MINUTES)).isEqualTo(5);
    }

    @Test
    void masterFollowerUsesOwnPortsAndGivenMasters() throws StartException {
        assertThat(follower())
                .isEqualTo(new MasterFollowerServer.Config(
                        new ServerSettings("10.0.0.7", Listeners.on("10.0.0.7", 9334)),
                        List.of(ServerAddress.of("localhost", 9333))));
        List<ServerAddress> two = List.of(ServerAddress.of("a", 1), ServerAddress.of("b", 2));
        assertThat(follower("-masters=a:1,b:2").masters())
                .as("legacy flag name")
                .isEqualTo(two);
        assertThat(follower("-masters=c:3", "-master=a:1,b:2", "-ip.bind=127.0.0.1")
                        .masters())
                .isEqualTo(two);
        assertThat(follower("-ip.bind=127.0.0.1").server().listeners().bindHost())
                .isEqualTo("127.0.0.1");
        assertThatThrownBy(() -> run(MasterFollowerCommand.COMMAND, "-master=,"))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("at least one master");
        world.environment.put("WEED_JWT_SIGNING_KEY", "secret");
        world.environment.put("WEED_GUARD_WHITE_LIST", "10.0.0.0/8");
        assertThat(follower().server().security().volumes().writeKey()).isEqualTo("secret");
        assertThat(follower().server().security().whiteList()).containsExactly("10.0.0.0/8");
    }

    private MasterFollowerServer.Config follower(String... arguments) throws StartException {
        return MasterFollowerCommand.config(new ServerSetup(
                invocation(MasterFollowerCommand.COMMAND, arguments), Configuration.of(world.environment)));
    }

    @Test
    void volumeFlagDefaultsMatchConfigDefaults() throws StartException {
        VolumeServerConfig defaults =
                VolumeServerConfig.defaults("10.0.0.7", List.of(DataDirectorySettings.of(Path.of("/tmp"))));
        assertThat(volume().server()).isEqualTo(defaults.server());
        for (Setting<?> setting : List.of(
                VolumeServerConfig.DIRECTORIES,
                VolumeServerConfig.INDEX_DIRECTORY,
                VolumeServerConfig.MASTERS,
                VolumeServerConfig.IDENTITY,
                VolumeServerConfig.PUBLIC_PORT,
                VolumeServerConfig.IDLE_TIMEOUT)) {
            assertThat(volume().get(setting)).isEqualTo(defaults.get(setting));
        }
        assertThat(volume().get(VolumeServerConfig.WARMS_UP)).isTrue();
    }

    @Test
    void masterIpAppliesToWholeProcessInDocumentedFailoverCommand() throws StartException {
        CombinedSettings settings = server(
                "-master.ip=localhost",
                "-master.port=9444",
                "-dir=/1",
                "-volume.port=8081",
                "-master.peers=localhost:9444");
        MasterConfig master = settings.master().orElseThrow();
        VolumeServerConfig volume = settings.volume().orElseThrow();
        assertThat(master.server().ip()).isEqualTo("localhost");
        assertThat(master.server().listeners().bindHost()).isEqualTo("localhost");
        assertThat(master.server().listeners().grpcPort()).isEqualTo(19444);
        assertThat(master.get(MasterConfig.DIRECTORY)).isEqualTo(Path.of("/1"));
        assertThat(volume.server().ip()).isEqualTo("localhost");
        assertThat(volume.server().listeners().httpPort()).isEqualTo(8081);
        assertThat(volume.get(VolumeServerConfig.MASTERS)).containsExactly(ServerAddress.of("localhost", 9444));
        assertThat(world.disk.isDirectory(Path.of("/1"))).as("created").isTrue();
    }

    @Test
    void masterAndVolumeUseSeparateAddressesIfBothGiven() throws StartException {
        CombinedSettings settings = server("-master.ip=m1", "-ip=v1", "-dir=/1");
        assertThat(settings.master().orElseThrow().server().ip()).isEqualTo("m1");
        assertThat(settings.master().orElseThrow().server().listeners().bindHost())
                .isEqualTo("m1");
        assertThat(settings.volume().orElseThrow().server().ip()).isEqualTo("v1");
        assertThat(settings.volume().orElseThrow().get(VolumeServerConfig.MASTERS))
                .containsExactly(ServerAddress.of("m1", 9333));
        assertThat(server("-ip=v1", "-dir=/1").master().orElseThrow().server().ip())
                .isEqualTo("v1");
        assertThat(server("-dir=/1").master().orElseThrow().server().ip()).isEqualTo("10.0.0.7");
        assertThat(server("-ip=v1", "-ip.bind=0.0.0.0")
                        .master()
                        .orElseThrow()
                        .server()
                        .listeners()
                        .bindHost())
                .isEqualTo("0.0.0.0");
    }

    /** Regression test: the gateway advertised an unreachable address. */
    @Test
    void advertisesBindAddress() throws StartException {
        assertThat(server("-dir=/1", "-ip.bind=127.0.0.1")
                        .master()
                        .orElseThrow()
                        .server()
                        .ip())
                .isEqualTo("127.0.0.1");
        assertThat(server("-dir=/1", "-ip.bind=0.0.0.0")
                        .master()
                        .orElseThrow()
                        .server()
                        .ip())
                .isEqualTo("10.0.0.7");
        assertThat(server("-dir=/1", "-s3", "-s3.ip.bind=127.0.0.1")
                        .s3()
                        .orElseThrow()
                        .server()
                        .ip())
                .isEqualTo("127.0.0.1");
        assertThat(server("-dir=/1", "-s3", "-ip=v1")
                        .s3()
                        .orElseThrow()
                        .server()
                        .ip())
                .isEqualTo("v1");
    }

    @Test
    void raftBootstrapRequiresExplicitFlag() throws StartException {
        assertThat(master("-peers=10.0.0.7:9333,b:9333,c:9333")
                        .get(MasterConfig.PEERS)
                        .bootstrap())
                .isFalse();
        assertThat(master("-peers=10.0.0.7:9333,b:9333,c:9333", "-raftBootstrap")
                        .get(MasterConfig.PEERS)
                        .bootstrap())
                .isTrue();
        assertThat(server("-dir=/1", "-master.peers=a:1,b:2,c:3")
                        .master()
                        .orElseThrow()
                        .get(MasterConfig.PEERS)
                        .bootstrap())
                .isFalse();
        assertThat(server("-dir=/1", "-master.peers=a:1,b:2,c:3", "-master.raftBootstrap")
                        .master()
                        .orElseThrow()
                        .get(MasterConfig.PEERS)
                        .bootstrap())
                .isTrue();
    }

    @Test
    void componentsCanBeDisabled() throws StartException {
        assertThat(server("-master=false", "-master.peers=a:1", "-dir=/1").master())
                .isEmpty();
        assertThat(server("-master=false", "-master.peers=a:1,b:2", "-dir=/1")
                        .volume()
                        .orElseThrow()
                        .get(VolumeServerConfig.MASTERS))
                .hasSize(2);
        assertThat(server("-volume=false", "-dir=/1").volume()).isEmpty();
        assertThatThrownBy(() ->
                        server("-master=false", "-master.peers=none", "-dir=/1").master())
                .isInstanceOf(StartException.class);
        assertThatThrownBy(() -> run(ServerCommand.COMMAND, "-master=false", "-volume=false"))
                .hasMessageContaining("nothing to start");
    }

    @Test
    void raisesVolumeLimitForBuckets() throws StartException {
        assertThat(server("-s3", "-dir=/1")
                        .volume()
                        .orElseThrow()
                        .get(VolumeServerConfig.DIRECTORIES)
                        .getFirst()
                        .maxVolumes())
                .isEqualTo(10_000);
        assertThat(server("-filer", "-dir=/1")
                        .volume()
                        .orElseThrow()
                        .get(VolumeServerConfig.DIRECTORIES)
                        .getFirst()
                        .maxVolumes())
                .isEqualTo(10_000);
        assertThat(server("-s3", "-dir=/1", "-volume.max=3")
                        .volume()
                        .orElseThrow()
                        .get(VolumeServerConfig.DIRECTORIES)
                        .getFirst()
                        .maxVolumes())
                .isEqualTo(3);
        assertThat(server("-dir=/1").filer()).isEmpty();
        assertThat(server("-s3", "-dir=/1").filer()).isPresent();
    }

    @Test
    void objectFileModeComesFromFlag() throws StartException {
        assertThat(server("-s3").s3().orElseThrow().get(S3Config.FILE_MODE)).isEqualTo(0660);
        assertThat(server("-s3", "-s3.defaultFileMode=0644").s3().orElseThrow().get(S3Config.FILE_MODE))
                .isEqualTo(0644);
        assertThatThrownBy(() -> server("-s3", "-s3.defaultFileMode=rw-r--r--").s3())
                .hasMessageContaining("octal");
    }

    @Test
    void lifecycleDayCanBeShortenedForTesting() throws StartException {
        assertThat(server("-s3").s3().orElseThrow().get(S3Config.LIFECYCLE_DAY)).isEqualTo(Duration.ofHours(24));
        assertThat(server("-s3", "-s3.lifecycleDay=10s").s3().orElseThrow().get(S3Config.LIFECYCLE_DAY))
                .isEqualTo(Duration.ofSeconds(10));
        assertThatThrownBy(() -> server("-s3", "-s3.lifecycleDay=9s").s3()).hasMessageContaining("between 10s and 24h");
    }

    @Test
    void filerIsDurableUnlessRelaxed() throws StartException {
        assertThat(server("-s3").filer().orElseThrow().get(FilerConfig.DURABILITY))
                .isEqualTo(Durability.DURABLE);
        assertThat(server("-s3", "-durability=relaxed").filer().orElseThrow().get(FilerConfig.DURABILITY))
                .isEqualTo(Durability.RELAXED);
        assertThatThrownBy(() -> run(ServerCommand.COMMAND, "-s3", "-durability=fast"))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("durable or relaxed");
    }

    @Test
    void filerLimitsAndSocketComeFromFlags() throws StartException {
        FilerConfig defaults = server("-filer").filer().orElseThrow();
        assertThat(defaults.get(HttpSettings.CONCURRENT_UPLOAD_BYTES)).isZero();
        assertThat(defaults.get(HttpSettings.CONCURRENT_UPLOADS)).isZero();
        assertThat(defaults.get(HttpSettings.DOWNLOAD_BYTES_PER_SECOND)).isZero();
        assertThat(defaults.server().listeners().localSocket())
                .contains(new LocalSocket(Path.of("/tmp/seaweedfs-filer-8888.sock"), false));
        FilerConfig changed = server(
                        "-filer",
                        "-filer.concurrentUploadLimitMB=3",
                        "-filer.concurrentFileUploadLimit=4",
                        "-filer.downloadMaxMBps=5",
                        "-filer.localSocket=/run/names")
                .filer()
                .orElseThrow();
        assertThat(changed.get(HttpSettings.CONCURRENT_UPLOAD_BYTES)).isEqualTo(3 << 20);
        assertThat(changed.get(HttpSettings.CONCURRENT_UPLOADS)).isEqualTo(4);
        assertThat(changed.get(HttpSettings.DOWNLOAD_BYTES_PER_SECOND)).isEqualTo(5 << 20);
        assertThat(changed.server().listeners().localSocket()).contains(new LocalSocket(Path.of("/run/names"), true));
    }

    /** Regression test: the setting was silently ignored, so all files appeared to be lost. */
    @Test
    void metadataDirectoryComesFromConfiguration() throws Exception {
        world.environment.put("WEED_LEVELDB2_ENABLED", "true");
        world.environment.put("WEED_LEVELDB2_DIR", "/names");
        assertThat(server("-filer", "-dir=/d").filer().orElseThrow().get(FilerConfig.STORE))
                .contains(Path.of("/names/filer"));
        world.disk.createDirectories(Path.of("/names/00/CURRENT"));
        assertThatThrownBy(() -> server("-filer", "-dir=/d").filer())
                .hasMessageContaining("weed filer.import -from=/names -defaultStoreDir=/names");
        world.environment.put("WEED_LEVELDB2_DIR", "/new");
        world.disk.createDirectories(Path.of("/d/filer/CURRENT"));
        assertThatThrownBy(() -> server("-filer", "-dir=/d").filer())
                .hasMessageContaining("this filer's metadata is in /d/filer");
    }

    @Test
    void preStopDelayDefaultsToZeroWithEmbeddedMaster() throws StartException {
        assertThat(server("-dir=/1").volume().orElseThrow().get(VolumeServerConfig.PRE_STOP))
                .isZero();
        assertThat(server("-dir=/1", "-volume.preStopSeconds=3")
                        .volume()
                        .orElseThrow()
                        .get(VolumeServerConfig.PRE_STOP))
                .isEqualTo(Duration.ofSeconds(3));
        assertThat(server("-dir=/1", "-master=false", "-master.peers=a:1")
                        .volume()
                        .orElseThrow()
                        .get(VolumeServerConfig.PRE_STOP))
                .isEqualTo(Duration.ofSeconds(8));
    }

    @Test
    void expandsTildeInFileFlags() throws StartException {
        String home = System.getProperty("user.home");
        world.textFiles.put(home + "/volume.options", "rack=at-home");
        world.textFiles.put(home + "/s3.json", """
                {"identities": [{"name": "kim", "credentials": [{"accessKey": "a", "secretKey": "b"}], "actions": ["Admin"]}]}""");
        assertThat(volume("-dir=/a", "-options=~/volume.options")
                        .get(VolumeServerConfig.IDENTITY)
                        .rack())
                .isEqualTo("at-home");
        ServerSetup s3 =
                new ServerSetup(invocation(S3Command.COMMAND, "-config=~/s3.json"), Configuration.of(Map.of()));
        assertThat(S3Command.identities(s3.flags())).isNotEqualTo(Identities.NONE);
    }

    @Test
    void minioRootCredentialsAreAnAdministratorsKey() {
        world.environment.putAll(
                Map.of("MINIO_ROOT_USER", "root", "MINIO_DOMAIN", "example.com", "MINIO_SERVICE_HOST", "a"));
        Supplier<Identities> identities = () -> S3Command.identities(
                new ServerSetup(invocation(S3Command.COMMAND), Configuration.of(Map.of())).flags());
        assertThatThrownBy(identities::get).hasMessageContaining("set both or neither");
        world.environment.put("MINIO_ROOT_PASSWORD_FILE", "/run/secrets/root");
        world.textFiles.put("/run/secrets/root", "secret\n");
        assertThat(identities.get().administrator()).contains(new AccessKey("root", "secret"));
        assertThat(identities.get().hasName("root")).isTrue();
        assertThat(EnvironmentKeys.notice(world.environment))
                .contains("MINIO_ROOT_USER", "does not read MINIO_DOMAIN;");
    }

    @Test
    void miniKeepsUsingDataInTheWorkingDirectory() throws IOException {
        FlagValues flags = invocation(MiniCommand.COMMAND).flags();
        assertThat(MiniCommand.directory(flags, world.context())).isEqualTo("data");
        world.disk.createDirectories(Path.of("m9333"));
        assertThat(MiniCommand.directory(flags, world.context())).isEqualTo(".");
    }

    @Test
    void oneMetricsPortServesTheWholeProcess() throws StartException {
        CombinedSettings both = server("-dir=/1", "-metricsPort=9324");
        assertThat(both.master().orElseThrow().server().listeners().metricsPort())
                .isEqualTo(OptionalInt.of(9324));
        assertThat(both.volume().orElseThrow().server().listeners().metricsPort())
                .isEmpty();
        CombinedSettings alone = server("-dir=/1", "-metricsPort=9324", "-master=false", "-master.peers=a:1");
        assertThat(alone.volume().orElseThrow().server().listeners().metricsPort())
                .isEqualTo(OptionalInt.of(9324));
    }

    @Test
    void directorySettingsArePerDirectoryOrShared() throws StartException {
        List<DataDirectorySettings> directories = volume(
                        "-dir=/a,/b,~/c",
                        "-max=1,2,0",
                        "-disk=ssd",
                        "-minFreeSpace=5,10GiB,1.5TB",
                        "-tags=fast:new,,old")
                .get(VolumeServerConfig.DIRECTORIES);
        assertThat(directories)
                .containsExactly(
                        new DataDirectorySettings(
                                Path.of("/a"), new DiskType("ssd"), 1, new MinFree(5, 0), List.of("fast", "new")),
                        new DataDirectorySettings(
                                Path.of("/b"), new DiskType("ssd"), 2, new MinFree(0, 10L << 30), List.of()),
                        new DataDirectorySettings(
                                Path.of("/home/kim/c"),
                                new DiskType("ssd"),
                                0,
                                new MinFree(0, 1_500_000_000_000L),
                                List.of("old")));
    }

    @Test
    void resolvesOtherUsersHome() throws StartException {
        world.textFiles.put("/etc/passwd", "root:x:0:0::/root:/bin/sh\nlee:x:7:7::/home/lee:/bin/sh\n");
        assertThat(volume("-dir=~lee/v")
                        .get(VolumeServerConfig.DIRECTORIES)
                        .getFirst()
                        .path())
                .isEqualTo(Path.of("/home/lee/v"));
        assertThatThrownBy(() -> volume("-dir=~max/v")).hasMessageContaining("unknown user");
    }

    @Test
    void rejectsInvalidValuesAndReportsFlag() {
        for (String[] line : List.of(
                new String[] {"-max=1,2", "-dir=/a,/b,/c", "-max"},
                new String[] {"-max=x", "-dir=/a", "-max"},
                new String[] {"-max=-1", "-dir=/a", "-max"},
                new String[] {"-minFreeSpace=lots", "-dir=/a", "-minFreeSpace"},
                new String[] {"-readMode=prxy", "-dir=/a", "readMode"},
                new String[] {"-index=tape", "-dir=/a", "-index"},
                new String[] {"-port=0", "-dir=/a", "-port"},
                new String[] {"-port=60000", "-dir=/a", "-port"},
                new String[] {"-fileSizeLimitMB=4096", "-dir=/a", "-fileSizeLimitMB"},
                new String[] {"-master=nonsense", "-dir=/a", "-master"})) {
            assertThatThrownBy(() -> run(VolumeCommand.COMMAND, line[0], line[1]))
                    .as(line[0])
                    .isInstanceOf(StartException.class)
                    .hasMessageContaining(line[2]);
        }
        for (String[] line : List.of(
                new String[] {"-defaultReplication=0011", "-defaultReplication"},
                new String[] {"-volumeSizeLimitMB=40000", "-volumeSizeLimitMB"},
                new String[] {"-garbageThreshold=3", "garbageThreshold"},
                new String[] {"-peers=10.0.0.7:9333,other:nine", "-peers"},
                new String[] {"-electionTimeout=1ms", "-electionTimeout"},
                new String[] {"-heartbeatInterval=0s", "-heartbeatInterval"})) {
            assertThatThrownBy(() -> run(MasterCommand.COMMAND, line[0]))
                    .as(line[0])
                    .isInstanceOf(StartException.class)
                    .hasMessageContaining(line[1]);
        }
    }

    @Test
    void acceptsLegacyMasterFlag() throws StartException {
        assertThat(volume("-dir=/a", "-mserver=a:1,b:2").get(VolumeServerConfig.MASTERS))
                .containsExactly(ServerAddress.of("a", 1), ServerAddress.of("b", 2));
    }

    @Test
    void keysAndWhiteListsComeFromTheConfiguration() throws StartException {
        world.environment.put("WEED_JWT_SIGNING_KEY", "secret");
        world.environment.put("WEED_GUARD_WHITE_LIST", "10.0.0.0/8, 127.0.0.1");
        world.environment.put("WEED_MASTER_VOLUME_GROWTH_COPY_1", "2");
        assertThat(master("-whiteList=::1").server().security().volumes().writeKey())
                .isEqualTo("secret");
        assertThat(master("-whiteList=::1").server().security().whiteList())
                .containsExactly("::1", "10.0.0.0/8", "127.0.0.1");
        assertThat(master().get(MasterConfig.GROWTH).copy1()).isEqualTo(2);
        assertThat(volume().server().security().volumes().writeKey()).isEqualTo("secret");
        world.environment.put("WEED_MASTER_VOLUME_GROWTH_COPY_1", "many");
        assertThatThrownBy(this::master).hasMessageContaining("WEED_MASTER_VOLUME_GROWTH_COPY_1");
    }

    @Test
    void warnsAboutIgnoredFlagsOnlyIfChanged() throws StartException {
        assertThat(FlagWarnings.of(invocation(ServerCommand.COMMAND, "-dir=/1", "-master.resumeState=1")
                        .flags()))
                .isEmpty();
        assertThat(FlagWarnings.of(invocation(ServerCommand.COMMAND, "-iam", "-master.garbageThreshold=0.5")
                        .flags()))
                .as("only -iam is reported; the threshold takes effect")
                .singleElement()
                .asString()
                .startsWith("-iam has no effect yet");
        MasterConfig eager = master("-garbageThreshold=0.5", "-maxParallelVacuumPerServer=3");
        assertThat(eager.get(MasterConfig.GARBAGE_THRESHOLD)).isEqualTo(0.5);
        assertThat(eager.get(MasterConfig.PARALLEL_VACUUMS)).isEqualTo(3);
    }

    @Test
    void unsupportedSecuritySettingFailsStartup() {
        Configuration configuration = Configuration.of(Map.of("WEED_GRPC_ADMIN_CERT", "/etc/cert.pem"));
        assertThatThrownBy(() -> StartupChecks.ofConfiguration(configuration, Set.of("admin")))
                .isInstanceOf(StartException.class)
                .hasMessageContainingAll("grpc.admin.cert", "WEED_GRPC_ADMIN_CERT");
    }

    @Test
    void detectsFirstRoutableAddress() throws UnknownHostException {
        InetAddress loop = InetAddress.getByName("127.0.0.1");
        InetAddress local = InetAddress.getByName("fe80::1");
        InetAddress six = InetAddress.getByName("2001:db8::7");
        InetAddress four = InetAddress.getByName("192.0.2.7");
        assertThat(DetectedHost.of(List.of(loop, local, six, four))).isEqualTo("192.0.2.7");
        assertThat(DetectedHost.of(List.of(loop, local, six))).isEqualTo("2001:db8:0:0:0:0:0:7");
        assertThat(DetectedHost.of(List.of(loop, local))).isEqualTo("localhost");
    }
}
