package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.benchmarks.load.BuiltInLoad;
import dev.kelpfs.benchmarks.load.LoadGenerator;
import dev.kelpfs.benchmarks.load.LoadResult;
import dev.kelpfs.benchmarks.load.Workload;
import dev.kelpfs.benchmarks.load.WrkLoad;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Compares small-file reads from a regular volume and an erasure-coded volume on the same volume server. */
public final class EcReads {
    private static final int FILES = 20_000;
    private static final int FILE_BYTES = 1024;
    private static final int CONNECTIONS = 64;
    private static final Duration LOAD_DURATION = Duration.ofSeconds(4);
    private static final Duration ENCODE_TIMEOUT = Duration.ofMinutes(2);

    private EcReads() {}

    /** Read throughput in one round, in files per second. */
    public record Rates(double plain, double erasureCoded) {}

    /**
     * Starts the servers, stores the files and reads them, after one extra warm-up round.
     *
     * @param weed the launcher under test
     * @throws IOException if a read fails
     */
    public static List<Rates> measure(Path weed, int rounds, Ticker ticker) throws IOException, InterruptedException {
        Seed seed = Seed.announced("bench ec");
        try (HttpFiles http = new HttpFiles();
                TestDirectory directory = TestDirectory.create("bench-coded-reads");
                MeasuredServers servers = MeasuredServers.start(http, weed, directory)) {
            byte[] content = seed.bytes(FILE_BYTES);
            for (String collection : List.of("plain", "coded")) {
                new TargetFiles(
                                http,
                                servers.master().address(),
                                "&writableVolumeCount=1&collection=" + collection,
                                seed.random())
                        .store(directory.resolve(collection), FILES, content);
            }
            encode(weed, directory, HttpFiles.hostPort(servers.master().address()));
            LoadGenerator load = WrkLoad.find(directory.path())
                    .<LoadGenerator>map(wrk -> wrk)
                    .orElseGet(() -> new BuiltInLoad(ticker));
            List<Rates> rates = new ArrayList<>();
            for (int round = 0; round <= rounds; round++) {
                double plain = perSecond(load, servers, directory.resolve("plain"));
                double erasureCoded = perSecond(load, servers, directory.resolve("coded"));
                if (round > 0) rates.add(new Rates(plain, erasureCoded));
            }
            return rates;
        }
    }

    private static void encode(Path weed, TestDirectory directory, String master)
            throws IOException, InterruptedException {
        Path commands = Files.writeString(
                directory.resolve("commands"),
                "lock; ec.encode -collection=coded -fullPercent=0 -quietFor=0s -force\n");
        Path output = directory.resolve("output");
        Process shell = new ProcessBuilder(weed.toString(), "shell", "-master=" + master)
                .redirectInput(commands.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        boolean ended = shell.waitFor(ENCODE_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        shell.destroyForcibly();
        String shellOutput = Files.readString(output);
        if (!ended || shell.exitValue() != 0 || !shellOutput.contains("is now erasure-coded"))
            throw new IOException("ec.encode failed: " + shellOutput);
    }

    private static double perSecond(LoadGenerator load, MeasuredServers servers, Path files)
            throws IOException, InterruptedException {
        LoadResult result = load.run(Workload.get(servers.volume().address(), files), CONNECTIONS, LOAD_DURATION);
        if (result.failures() > 0) throw new IOException(result.failures() + " reads failed");
        return result.perSecond();
    }
}
