package dev.kelpfs.cli.durability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.cli.durability.Stack.Layout;
import dev.kelpfs.core.Durability;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.faulty.FaultyDisk;
import dev.kelpfs.disk.faulty.PowerLossChoices;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.ClusterRuntime;
import dev.kelpfs.filer.cluster.Member;
import dev.kelpfs.sftp.SftpConfig;
import dev.kelpfs.sftp.SftpServer;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.FastSleepTicker;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.SeededRounds;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.keyverifier.AcceptAllServerKeyVerifier;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.sftp.client.SftpClient;
import org.apache.sshd.sftp.client.SftpClientFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Cuts the power of gateways, filer, volume servers and master together. Source: docs/filer.md, Durability. */
class PowerLossIT {
    private static final int ROUNDS = 1;
    /** Restarting from a crash is cheaper than running the clients, so each round captures several crashes. */
    private static final int CRASHES_PER_ROUND = 20;

    private static final int CLIENTS = 3;
    private static final int CHANGES_PER_CLIENT = 8;
    /** Roughly the number of disk calls that the clients of one round cause. */
    private static final int DISK_CALLS = 120;

    private static final ClusterRuntime RUNTIME = new ClusterRuntime(new MemoryDisk());

    private static final PowerLossChoices NOTHING_SURVIVES = new PowerLossChoices() {
        @Override
        public int choose(int bound) {
            return 1;
        }

        @Override
        public int tear(int length) {
            return 1;
        }
    };

    /** Makes the filer's background syncs and deletions happen during a round, which takes less than a second. */
    private static final Ticker FAST = new FastSleepTicker(25);

    @AfterAll
    static void stop() {
        RUNTIME.close();
    }

    @ParameterizedTest
    @EnumSource
    void objectsAreOldOrNewAfterRandomPowerLoss(Durability durability) {
        SeededRounds.run("PowerLossIT " + durability, ROUNDS, seed -> round(durability, seed));
    }

    private static void round(Durability durability, Seed seed) throws Exception {
        SplittableRandom random = seed.random();
        Layout layout = random.nextBoolean()
                ? Layout.ONE_PROCESS
                : new Layout(random.nextBoolean(), random.nextBoolean(), random.nextInt(1, 3), random.nextBoolean());
        try (PowerLossRun run = new PowerLossRun(RUNTIME, layout, durability, FAST);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            run.put(Protocol.S3, "first", content(random));
            for (int i = 1; i < CRASHES_PER_ROUND; i++)
                run.afterCalls(random.nextInt(DISK_CALLS), crash(run, random.split()));
            List<Callable<Void>> clients = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) clients.add(client(run, "client" + i, random.split()));
            for (Future<Void> client : threads.invokeAll(clients)) client.get();
            run.runScheduled();
            if (random.nextInt(4) == 0) run.stack().awaitDeletions();
            crash(run, random.split()).run();
            run.verify();
        }
    }

    private static Runnable crash(PowerLossRun run, SplittableRandom random) {
        PowerLossChoices losses = PowerLossChoices.random(random.split());
        return switch (random.nextInt(10)) {
            case 0 -> run::killProcesses;
            case 1, 2, 3 -> () -> run.losePower(disk -> metadataSurvives(disk, losses));
            case 4 -> () -> run.losePower(disk -> writtenBack(disk, "/data0", losses));
            default -> () -> run.losePower(disk -> disk.afterPowerLoss(losses));
        };
    }

    private static Callable<Void> client(PowerLossRun run, String name, SplittableRandom random) {
        return () -> {
            for (int i = 0; i < CHANGES_PER_CLIENT; i++) {
                Protocol protocol = Protocol.values()[random.nextInt(Protocol.values().length)];
                String key = name + "-" + random.nextInt(2);
                if (random.nextInt(4) == 0) run.deleteIfPresent(protocol, key);
                else run.put(protocol, key, content(random));
            }
            return null;
        };
    }

    private static byte[] content(SplittableRandom random) {
        byte[] content = new byte[random.nextInt(1, random.nextInt(8) == 0 ? 100_000 : 6_000)];
        random.nextBytes(content);
        return content;
    }

    @Test
    void everyProtocolIsDurableWhenItAcknowledges() throws Exception {
        SplittableRandom random = Seed.announced("PowerLossIT protocols").random();
        for (Layout layout : List.of(Layout.ONE_PROCESS, Layout.SEPARATE_PROCESSES)) {
            try (PowerLossRun run = new PowerLossRun(RUNTIME, layout, Durability.DURABLE, Ticker.system())) {
                for (Protocol protocol : List.of(Protocol.S3, Protocol.S3_MULTIPART, Protocol.WEBDAV, Protocol.FILER)) {
                    run.put(protocol, protocol.name(), content(random));
                    run.losePower(disk -> disk.afterPowerLoss(NOTHING_SURVIVES));
                }
                run.deleteIfPresent(Protocol.S3, Protocol.S3.name());
                run.losePower(disk -> disk.afterPowerLoss(NOTHING_SURVIVES));
                if (!layout.hasLocalGateways()) uploadBySftp(run, content(random));
                run.verify();
            }
        }
    }

    private static void uploadBySftp(PowerLossRun run, byte[] content) throws IOException {
        SftpConfig config = new SftpConfig(ClusterBuilder.LOOPBACK, Stack.IDENTITIES);
        Member server = run.stack()
                .add(context -> SftpServer.of(config).start(List.of(run.stack().filer()), context.environment()));
        try (SshClient ssh = SshClient.setUpDefaultClient()) {
            ssh.setServerKeyVerifier(AcceptAllServerKeyVerifier.INSTANCE);
            ssh.start();
            ClientSession session = ssh.connect(
                            "tester", ClusterBuilder.HOST, server.address().httpPort())
                    .verify(Await.MAX_TIMEOUT)
                    .getSession();
            session.addPasswordIdentity("secret");
            session.auth().verify(Await.MAX_TIMEOUT);
            try (SftpClient files = SftpClientFactory.instance().createSftpClient(session)) {
                run.change("SFTP", Optional.of(content), false, () -> {
                    try (OutputStream out = files.write(Stack.BUCKET + "/SFTP")) {
                        out.write(content);
                    }
                });
                run.losePower(disk -> disk.afterPowerLoss(NOTHING_SURVIVES));
            }
        }
    }

    @Test
    void relaxedOverwriteIsReadableIfOnlyItsMetadataSurvives() throws Exception {
        SplittableRandom random = Seed.announced("PowerLossIT overwrite").random();
        for (Layout layout : List.of(Layout.ONE_PROCESS, new Layout(true, true, 1, true), Layout.SEPARATE_PROCESSES)) {
            try (PowerLossRun run = new PowerLossRun(RUNTIME, layout, Durability.RELAXED, Ticker.system())) {
                run.put(Protocol.FILER_WITH_FSYNC, "key", content(random));
                run.put(Protocol.S3, "key", content(random));
                run.losePower(disk -> metadataSurvives(disk, NOTHING_SURVIVES));
                if (layout.equals(Layout.ONE_PROCESS)) {
                    run.killProcesses();
                    run.stack().awaitDeletions();
                    run.losePower(disk -> metadataSurvives(disk, NOTHING_SURVIVES));
                    run.losePower(disk -> writtenBack(disk, "/data0", NOTHING_SURVIVES));
                }
                run.verify();
            }
        }
    }

    @Test
    void replacedDataIsDeletedOnlyOnceTheOverwriteIsDurable() throws Exception {
        SplittableRandom random = Seed.announced("PowerLossIT deletion").random();
        Ticker withoutPeriodicSync = new Ticker() {
            @Override
            public long nanos() {
                return FAST.nanos();
            }

            @Override
            public void sleep(Duration time) throws InterruptedException {
                boolean isSync = Thread.currentThread().getName().equals("kelp-filer-checkpoint");
                FAST.sleep(isSync ? Duration.ofDays(1) : time);
            }
        };
        try (PowerLossRun run =
                new PowerLossRun(RUNTIME, Layout.ONE_PROCESS, Durability.RELAXED, withoutPeriodicSync)) {
            run.put(Protocol.FILER_WITH_FSYNC, "key", content(random));
            run.put(Protocol.S3, "key", content(random));
            run.stack().awaitDeletions();
            run.losePower(disk -> writtenBack(disk, "/data0", NOTHING_SURVIVES));
            run.verify();
        }
    }

    @Test
    void relaxedOverwriteIsRevertedIfItsDataCannotBeSynced() throws Exception {
        SplittableRandom random = Seed.announced("PowerLossIT failed sync").random();
        try (PowerLossRun run = new PowerLossRun(RUNTIME, Layout.ONE_PROCESS, Durability.RELAXED, Ticker.system())) {
            run.put(Protocol.FILER_WITH_FSYNC, "key", content(random));
            run.failDataSyncs();
            run.put(Protocol.S3, "key", content(random));
            run.stack().awaitDeletions();
            assertThat(Protocol.send(run.stack().filer(), "GET", "/readyz", Protocol.NO_BODY)
                            .text())
                    .contains("read-only after a failed sync");
            run.losePower(disk -> metadataSurvives(disk, NOTHING_SURVIVES));
            run.verify();
        }
    }

    private static MemoryDisk metadataSurvives(FaultyDisk disk, PowerLossChoices losses) {
        return writtenBack(disk, "/filer", losses);
    }

    /** Returns the disk after a power loss, just before which the kernel wrote back one directory. */
    private static MemoryDisk writtenBack(FaultyDisk disk, String directory, PowerLossChoices losses) {
        MemoryDisk left = disk.afterPowerLoss(losses);
        Map<Path, byte[]> files = left.snapshot();
        disk.afterProcessDeath().snapshot().forEach((path, bytes) -> {
            if (path.startsWith(directory)) files.put(path, bytes);
        });
        try {
            return MemoryDisk.of(InstantSource.fixed(Instant.EPOCH), 1L << 30, left.directories(), files);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
