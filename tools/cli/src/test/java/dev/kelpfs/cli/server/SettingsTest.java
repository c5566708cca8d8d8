package dev.kelpfs.cli.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.cli.FakeWorld;
import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.FlagWarnings;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.Durability;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.filer.FilerConfig;
import dev.kelpfs.filer.http.HttpSettings;
import dev.kelpfs.flags.CommandLine;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.flags.ParseResult;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.master.Maintenance;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.master.MasterFollowerConfig;
import dev.kelpfs.master.repair.EncodingSettings;
import dev.kelpfs.master.repair.RepairSettings;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.LocalSocket;
import dev.kelpfs.serving.ServerSettings;
import dev.kelpfs.volume.DataDirectorySettings;
import dev.kelpfs.volume.DataDirectorySettings.MinFree;
import dev.kelpfs.volume.VolumeServerConfig;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SettingsTest {
    private final FakeWorld world = new FakeWorld();

    private Invocation invocation(Command command, String... arguments) {
        ParseResult read =
                new CommandLine(command.flags(), Map.of(), world.context().files()).read(List.of(arguments));
        assertThat(read).isInstanceOf(ParseResult.Parsed.class);
        FlagValues global = FlagValues.defaults(FlagTable.global(List.of()));
        return new Invocation(global, ((ParseResult.Parsed) read).values(), List.of(), world.context());
    }

    private MasterConfig master(String... arguments) throws StartException {
        return MasterCommand.config(invocation(new MasterCommand(), arguments), Configuration.of(world.environment));
    }

    private VolumeServerConfig volume(String... arguments) throws StartException {
        return VolumeCommand.config(invocation(new VolumeCommand(), arguments), Configuration.of(world.environment));
    }

    private CombinedSettings server(String... arguments) throws StartException {
        return new CombinedSettings(invocation(new ServerCommand(), arguments), Configuration.of(world.environment));
    }

    @Test
    void miniListensOnLocalhostByDefault() {
        assertThat(MiniCommand.host("")).isEqualTo("localhost");
        assertThat(MiniCommand.host("127.0.0.1")).isEqualTo("127.0.0.1");
        assertThat(MiniCommand.host("0.0.0.0")).as("the detected address").isEmpty();
    }

    @Test
    void leaderHeartbeatsAtLeastThreeTimesPerElectionTimeout() throws StartException {
        assertThat(master().peers().election().heartbeat()).isEqualTo(Duration.ofMillis(100));
        assertThat(master("-heartbeatInterval=20ms").peers().election().heartbeat())
                .isEqualTo(Duration.ofMillis(20));
        assertThat(master("-electionTimeout=3s").peers().election().heartbeat()).isEqualTo(Duration.ofMillis(300));
        assertThat(master("-electionTimeout=3s", "-heartbeatInterval=2s")
                        .peers()
                        .election()
                        .heartbeat())
                .isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void adviceUsesFlagNamesOfRunningCommand() {
        String advice = "is another server there? Choose another -port, or -ip, or read the well-known page";
        assertThat(ScopedFlags.rename(advice, "volume", new ServerCommand().flags()))
                .isEqualTo(advice.replace("-port", "-volume.port"));
        assertThat(ScopedFlags.rename(advice, "volume", new VolumeCommand().flags()))
                .isEqualTo(advice);
    }

    /** Regression test: gateways running with a filer had no certificates, because only the filer's were loaded. */
    @Test
    void embeddedGatewaysUseTheirOwnCertificates() throws StartException {
        assertThat(new FilerCommand()
                        .roles(invocation(new FilerCommand(), "-s3", "-webdav", "-sftp")
                                .flags()))
                .containsOnly("filer", "s3", "webdav", "sftp");
        assertThat(new ServerCommand()
                        .roles(invocation(new ServerCommand(), "-s3").flags()))
                .containsOnly("master", "volume", "filer", "s3");
        assertThat(new FilerCommand().roles(invocation(new FilerCommand()).flags()))
                .containsOnly("filer");
    }

    @Test
    void masterFlagDefaultsMatchConfigDefaults() throws StartException {
        assertThat(master()).isEqualTo(MasterConfig.defaults("10.0.0.7", Path.of("/tmp")));
    }

    @Test
    void maintenanceScriptsComeFromTheConfiguration() throws StartException {
        world.environment.put("WEED_MASTER_MAINTENANCE_SCRIPTS", "ec.encode -fullPercent=95");
        world.environment.put("WEED_MASTER_MAINTENANCE_SLEEP_MINUTES", "5");
        assertThat(master().maintenance().scripts()).isEqualTo("ec.encode -fullPercent=95");
        assertThat(master().maintenance().sleepMinutes()).isEqualTo(5);
    }

    @Test
    void masterFollowerUsesOwnPortsAndGivenMasters() throws StartException {
        assertThat(follower())
                .isEqualTo(new MasterFollowerConfig(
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
        assertThatThrownBy(() -> follower("-master=,"))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("at least one master");
        world.environment.put("WEED_JWT_SIGNING_KEY", "secret");
        world.environment.put("WEED_GUARD_WHITE_LIST", "10.0.0.0/8");
        assertThat(follower().server().security().volumes().writeKey()).isEqualTo("secret");
        assertThat(follower().server().security().whiteList()).containsExactly("10.0.0.0/8");
    }

    private MasterFollowerConfig follower(String... arguments) throws StartException {
        return MasterFollowerCommand.config(
                invocation(new MasterFollowerCommand(), arguments), Configuration.of(world.environment));
    }

    @Test
    void volumeFlagDefaultsMatchConfigDefaults() throws StartException {
        assertThat(volume())
                .isEqualTo(VolumeServerConfig.defaults("10.0.0.7", List.of(DataDirectorySettings.of(Path.of("/tmp"))))
                        .withWarmsUp(true));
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
        assertThat(master.directory()).isEqualTo(Path.of("/1"));
        assertThat(volume.server().ip()).isEqualTo("localhost");
        assertThat(volume.server().listeners().httpPort()).isEqualTo(8081);
        assertThat(volume.masters()).containsExactly(ServerAddress.of("localhost", 9444));
        assertThat(world.disk.isDirectory(Path.of("/1"))).as("created").isTrue();
    }

    @Test
    void masterAndVolumeUseSeparateAddressesIfBothGiven() throws StartException {
        CombinedSettings settings = server("-master.ip=m1", "-ip=v1", "-dir=/1");
        assertThat(settings.master().orElseThrow().server().ip()).isEqualTo("m1");
        assertThat(settings.master().orElseThrow().server().listeners().bindHost())
                .isEqualTo("m1");
        assertThat(settings.volume().orElseThrow().server().ip()).isEqualTo("v1");
        assertThat(settings.volume().orElseThrow().masters()).containsExactly(ServerAddress.of("m1", 9333));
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
        assertThat(master("-peers=10.0.0.7:9333,b:9333,c:9333").peers().bootstrap())
                .isFalse();
        assertThat(master("-peers=10.0.0.7:9333,b:9333,c:9333", "-raftBootstrap")
                        .peers()
                        .bootstrap())
                .isTrue();
        assertThat(server("-dir=/1", "-master.peers=a:1,b:2,c:3")
                        .master()
                        .orElseThrow()
                        .peers()
                        .bootstrap())
                .isFalse();
        assertThat(server("-dir=/1", "-master.peers=a:1,b:2,c:3", "-master.raftBootstrap")
                        .master()
                        .orElseThrow()
                        .peers()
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
                        .masters())
                .hasSize(2);
        assertThat(server("-volume=false", "-dir=/1").volume()).isEmpty();
        assertThatThrownBy(() ->
                        server("-master=false", "-master.peers=none", "-dir=/1").master())
                .isInstanceOf(StartException.class);
        assertThatThrownBy(() ->
                        new ServerCommand().run(invocation(new ServerCommand(), "-master=false", "-volume=false")))
                .hasMessageContaining("nothing to start");
    }

    @Test
    void raisesVolumeLimitForBuckets() throws StartException {
        assertThat(server("-s3", "-dir=/1")
                        .volume()
                        .orElseThrow()
                        .directories()
                        .getFirst()
                        .maxVolumes())
                .isEqualTo(10_000);
        assertThat(server("-filer", "-dir=/1")
                        .volume()
                        .orElseThrow()
                        .directories()
                        .getFirst()
                        .maxVolumes())
                .isEqualTo(10_000);
        assertThat(server("-s3", "-dir=/1", "-volume.max=3")
                        .volume()
                        .orElseThrow()
                        .directories()
                        .getFirst()
                        .maxVolumes())
                .isEqualTo(3);
        assertThat(server("-dir=/1").filer()).isEmpty();
        assertThat(server("-s3", "-dir=/1").filer()).isPresent();
    }

    @Test
    void objectFileModeComesFromFlag() throws StartException {
        assertThat(server("-s3").s3().orElseThrow().options().fileMode()).isEqualTo(0660);
        assertThat(server("-s3", "-s3.defaultFileMode=0644")
                        .s3()
                        .orElseThrow()
                        .options()
                        .fileMode())
                .isEqualTo(0644);
        assertThatThrownBy(() -> server("-s3", "-s3.defaultFileMode=rw-r--r--").s3())
                .hasMessageContaining("octal");
    }

    @Test
    void lifecycleDayCanBeShortenedForTesting() throws StartException {
        assertThat(server("-s3").s3().orElseThrow().options().lifecycleDay()).isEqualTo(Duration.ofHours(24));
        assertThat(server("-s3", "-s3.lifecycleDay=10s")
                        .s3()
                        .orElseThrow()
                        .options()
                        .lifecycleDay())
                .isEqualTo(Duration.ofSeconds(10));
        assertThatThrownBy(() -> server("-s3", "-s3.lifecycleDay=9s").s3()).hasMessageContaining("between 10s and 24h");
    }

    @Test
    void filerIsDurableUnlessRelaxed() throws StartException {
        assertThat(server("-s3").filer().orElseThrow().durability()).isEqualTo(Durability.DURABLE);
        assertThat(server("-s3", "-durability=relaxed").filer().orElseThrow().durability())
                .isEqualTo(Durability.RELAXED);
        assertThatThrownBy(() -> server("-s3", "-durability=fast").filer())
                .isInstanceOf(StartException.class)
                .hasMessageContaining("durable or relaxed");
    }

    @Test
    void filerLimitsAndSocketComeFromFlags() throws StartException {
        FilerConfig defaults = server("-filer").filer().orElseThrow();
        assertThat(defaults.http().transfers()).isEqualTo(HttpSettings.Transfers.UNLIMITED);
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
        assertThat(changed.http().transfers()).isEqualTo(new HttpSettings.Transfers(3 << 20, 4, 5 << 20));
        assertThat(changed.server().listeners().localSocket()).contains(new LocalSocket(Path.of("/run/names"), true));
    }

    /** Regression test: the setting was silently ignored, so all files appeared to be lost. */
    @Test
    void metadataDirectoryComesFromConfiguration() throws Exception {
        world.environment.put("WEED_LEVELDB2_ENABLED", "true");
        world.environment.put("WEED_LEVELDB2_DIR", "/names");
        assertThat(server("-filer", "-dir=/d").filer().orElseThrow().store()).contains(Path.of("/names/filer"));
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
        assertThat(server("-dir=/1").volume().orElseThrow().preStop()).isZero();
        assertThat(server("-dir=/1", "-volume.preStopSeconds=3")
                        .volume()
                        .orElseThrow()
                        .preStop())
                .isEqualTo(Duration.ofSeconds(3));
        assertThat(server("-dir=/1", "-master=false", "-master.peers=a:1")
                        .volume()
                        .orElseThrow()
                        .preStop())
                .isEqualTo(Duration.ofSeconds(8));
    }

    @Test
    void expandsTildeInFileFlags() throws StartException {
        String home = System.getProperty("user.home");
        world.textFiles.put(home + "/volume.options", "rack=at-home");
        world.textFiles.put(home + "/s3.json", """
                {"identities": [{"name": "kim", "credentials": [{"accessKey": "a", "secretKey": "b"}], "actions": ["Admin"]}]}""");
        assertThat(volume("-dir=/a", "-options=~/volume.options").identity().rack())
                .isEqualTo("at-home");
        ScopedFlags s3 =
                new ScopedFlags(invocation(new S3Command(), "-config=~/s3.json").flags(), "");
        assertThat(S3Settings.identities(s3, world.context())).isNotEqualTo(Identities.NONE);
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
                .directories();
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
        assertThat(volume("-dir=~lee/v").directories().getFirst().path()).isEqualTo(Path.of("/home/lee/v"));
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
                new String[] {"-fileSizeLimitMB=4096", "-dir=/a", "file size limit"},
                new String[] {"-master=nonsense", "-dir=/a", "-master"})) {
            assertThatThrownBy(() -> volume(line[0], line[1]))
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
            assertThatThrownBy(() -> master(line[0]))
                    .as(line[0])
                    .isInstanceOf(StartException.class)
                    .hasMessageContaining(line[1]);
        }
    }

    @Test
    void acceptsLegacyMasterFlag() throws StartException {
        assertThat(volume("-dir=/a", "-mserver=a:1,b:2").masters())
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
        assertThat(master().growth().copy1()).isEqualTo(2);
        assertThat(volume().server().security().volumes().writeKey()).isEqualTo("secret");
        world.environment.put("WEED_MASTER_VOLUME_GROWTH_COPY_1", "many");
        assertThatThrownBy(this::master).hasMessageContaining("WEED_MASTER_VOLUME_GROWTH_COPY_1");
    }

    @Test
    void warnsAboutIgnoredFlagsOnlyIfChanged() throws StartException {
        assertThat(FlagWarnings.of(invocation(new ServerCommand(), "-dir=/1", "-master.resumeState=1")
                        .flags()))
                .isEmpty();
        assertThat(FlagWarnings.of(invocation(new ServerCommand(), "-iam", "-master.garbageThreshold=0.5")
                        .flags()))
                .as("only -iam is reported; the threshold takes effect")
                .singleElement()
                .asString()
                .startsWith("-iam has no effect yet");
        assertThat(master("-garbageThreshold=0.5", "-maxParallelVacuumPerServer=3")
                        .maintenance())
                .isEqualTo(new Maintenance(0.5, 3, "", 17, RepairSettings.DEFAULT, EncodingSettings.OFF));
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
