package dev.kelpfs.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.admin.health.Problem.Check;
import dev.kelpfs.cli.client.InProcessCluster.ShellResult;
import dev.kelpfs.core.DiskFault;
import dev.kelpfs.disk.faulty.DegradingDisk;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.Member;
import dev.kelpfs.filer.cluster.ServerFactory;
import dev.kelpfs.filer.cluster.StartContext;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.FastSleepTicker;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.exchanges.RawHttpClient;
import dev.kelpfs.testkit.exchanges.RawHttpClient.RawResponse;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Degrades the disks of filers and masters. Source: docs/disk-faults.md, Masters and filers. */
@ExtendWith(TestDirectories.class)
class MetadataDiskFaultsIT {
    private static final Map<DiskFault.Kind, String> REMEDIES = Map.of(
            DiskFault.Kind.STALLED, "thaw or repair that disk",
            DiskFault.Kind.FAILED, "repair that disk and restart",
            DiskFault.Kind.FULL, "free up space");

    private final Map<Member, DegradingDisk> disks = new HashMap<>();
    private TestDirectory directory;
    private InProcessCluster cluster;

    @BeforeEach
    void start(TestDirectory created) throws Exception {
        directory = created;
        cluster = new InProcessCluster(directory);
        cluster.startServer("data", "r1");
    }

    @AfterEach
    void stop() throws IOException {
        disks.values().forEach(DegradingDisk::repair);
        cluster.close();
    }

    @Test
    void stalledMasterDiskIsUnhealthy() throws Exception {
        Member master = withDegradingDisk(ClusterBuilder.master(directory.resolve("other master"), identity()));
        disks.get(master).degrade(DiskFault.Kind.STALLED);
        HealthViews.assertAllReport(master.address(), cluster.channels(), cluster.environment(), Check.MASTERS);
    }

    @Test
    void filerReportsEveryFaultAndGivesUpLeadership() throws Exception {
        Member single = filer("a");
        awaitReady(single);
        for (DiskFault.Kind kind : DiskFault.Kind.values()) {
            degrade(single, kind);
            repair(single);
        }

        filer("b");
        filer("c");
        for (DiskFault.Kind kind : DiskFault.Kind.values()) {
            Await.until(
                    "the group has two followers",
                    Await.MAX_TIMEOUT,
                    () -> cluster.shell("cluster.filers").out().split("follower ").length == 3);
            Member faulty = awaitLeaderOtherThan(Optional.empty());
            degrade(faulty, kind);
            Member successor = awaitLeaderOtherThan(Optional.of(faulty));
            Await.until(
                    "the new leader stores a file",
                    Await.MAX_TIMEOUT,
                    () -> send(successor, "PUT", "/" + kind).status() == 201);
            repair(faulty);
            assertThat(send(faulty, "GET", "/" + kind).text()).isEqualTo("/" + kind);
        }
    }

    private Member filer(String name) throws IOException {
        return withDegradingDisk(ClusterBuilder.filer(directory.resolve(name + "/filer"), identity()));
    }

    private Member withDegradingDisk(ServerFactory factory) throws IOException {
        DegradingDisk disk = new DegradingDisk(RealDisk.create());
        Member server = cluster.add(context -> {
            ServerEnvironment usual = context.environment();
            ServerEnvironment changed = new ServerEnvironment(
                    usual.clock(),
                    new FastSleepTicker(10),
                    usual.random(),
                    disk,
                    usual.http(),
                    usual.rpc(),
                    usual.metrics(),
                    usual.fatal());
            return factory.start(new StartContext(context.cluster(), context.member(), changed, Optional.empty()));
        });
        disks.put(server, disk);
        return server;
    }

    private void degrade(Member filer, DiskFault.Kind kind) throws InterruptedException {
        disks.get(filer).degrade(kind);
        Await.until("the filer is not ready", Await.MAX_TIMEOUT, () -> {
            RawResponse ready = send(filer, "GET", "/readyz");
            return ready.status() == 503 && ready.text().contains(REMEDIES.get(kind));
        });
        Await.until("cluster.check reports the disk", Await.MAX_TIMEOUT, () -> {
            ShellResult check = cluster.shell("cluster.check");
            return !check.succeeded() && check.out().contains(REMEDIES.get(kind));
        });
    }

    private void repair(Member filer) throws InterruptedException {
        disks.get(filer).repair();
        awaitReady(filer);
    }

    private static void awaitReady(Member filer) throws InterruptedException {
        Await.until(
                "the filer is ready",
                Await.MAX_TIMEOUT,
                () -> send(filer, "GET", "/readyz").status() == 200);
    }

    private Member awaitLeaderOtherThan(Optional<Member> excluded) throws InterruptedException {
        return Await.value("a filer leads", Await.MAX_TIMEOUT, () -> {
            String members = cluster.shell("cluster.filers").out();
            return disks.keySet().stream()
                    .filter(filer -> !excluded.equals(Optional.of(filer))
                            && members.contains("leader " + filer.address().http()))
                    .findFirst();
        });
    }

    private static RawResponse send(Member filer, String method, String path) throws IOException {
        byte[] body = method.equals("PUT") ? path.getBytes(UTF_8) : new byte[0];
        return RawHttpClient.send(filer.address().http(), method, path, Map.of(), body);
    }
}
