package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Benchmarks applications on a mounted filer against the filer's HTTP API and the local disk. */
public final class MountHarness {
    private static final String HOST = "127.0.0.1";
    private static final int SMALL_FILES = 20_000;
    private static final int FILES_PER_DIRECTORY = 100;
    private static final int SMALL_BYTES = 1024;
    private static final double MAX_SMALL_RATIO = 1.5;

    private final MountOptions options;
    private final int rounds;
    private final TestDirectory directory;
    private final Watchdog guard;
    private final ComparedTimes times;

    private MountHarness(MountOptions options, TestDirectory directory, Watchdog guard) {
        this.options = options;
        this.rounds = options.common().rounds();
        this.directory = directory;
        this.guard = guard;
        this.times = new ComparedTimes(guard::recordProgress);
    }

    /**
     * Runs the benchmark.
     *
     * @param args see {@code benchmarks/README.md}
     */
    public static void main(String[] args) throws Exception {
        MountOptions options;
        try {
            options = MountOptions.parse(args);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            return;
        }
        if (!Files.isWritable(Path.of("/dev/fuse"))) {
            System.out.println("skipped: /dev/fuse is missing or not accessible to this user");
            return;
        }
        try (TestDirectory directory = TestDirectory.create("bench-mount");
                Watchdog guard = new Watchdog()) {
            System.out.println("\n" + new MountHarness(options, directory, guard).measure());
        }
    }

    private String measure() throws IOException, InterruptedException {
        times.run(directory.path(), "ssh-keygen -q -t rsa -b 2048 -N '' -f key");
        String key = String.join(
                " ",
                List.of(Files.readString(directory.resolve("key.pub")).split(" "))
                        .subList(0, 2));
        Path users = Files.writeString(
                directory.resolve("users.json"),
                "[{\"Username\": \"bench\", \"PublicKeys\": [\"" + key
                        + "\"], \"HomeDir\": \"/sftp\", \"Uid\": 0, \"Gid\": 0}]");
        try (PortPair webdav = PortPair.reserve();
                PortPair sftp = PortPair.reserve();
                HttpFiles http = new HttpFiles();
                AllInOneServer server = AllInOneServer.start(
                        http,
                        options.common().weed(),
                        directory,
                        "-webdav",
                        "-webdav.port=" + webdav.http(),
                        "-sftp",
                        "-sftp.port=" + sftp.http(),
                        "-sftp.userStoreFile=" + users)) {
            guard.watch(server.process(), server::close);
            try {
                measure(http, server, new InetSocketAddress(HOST, webdav.http()), sftp.http());
            } finally {
                guard.unwatch(server.process());
            }
        }
        return "Kelp " + KelpVersion.RELEASE + ", JDK " + Runtime.version() + ", "
                + Runtime.getRuntime().availableProcessors() + " cores shared by servers, mounts and applications, "
                + rounds + " rounds\n\n" + times.render();
    }

    private void measure(HttpFiles http, AllInOneServer server, InetSocketAddress webdav, int sftpPort)
            throws IOException, InterruptedException {
        try (MeasuredMount writer = mount(server, "writer");
                MeasuredMount reader = mount(server, "reader")) {
            if (measures(MountOptions.TREE))
                new MountedTree(times, directory.path()).measure(http, server.filer(), rounds);
            if (measures(MountOptions.SMALL)) smallFiles(http, server);
            if (measures(MountOptions.LARGE)) {
                new MountedLargeFile(times, directory.path(), options.mebibytes())
                        .measure(
                                server.filer(),
                                webdav,
                                "sftp -q -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR -i key -b - -P "
                                        + sftpPort + " bench@" + HOST,
                                rounds);
            }
            writer.stop();
            reader.stop();
        }
        if (measures(MountOptions.NAMES)) {
            MountedEntries.create(server.filer(), options.names(), guard::recordProgress);
            try (MeasuredMount fresh = mount(server, "fresh")) {
                MountedEntries.measure(fresh, options.names(), times);
                fresh.stop();
            }
        }
    }

    private boolean measures(String part) {
        return options.parts().contains(part);
    }

    private MeasuredMount mount(AllInOneServer server, String name) throws InterruptedException {
        return MeasuredMount.start(options.common().weed(), server, directory.resolve(name), guard);
    }

    private void smallFiles(HttpFiles http, AllInOneServer server) throws IOException, InterruptedException {
        Path local = directory.resolve("local");
        byte[] content = new byte[SMALL_BYTES];
        new SplittableRandom(1).nextBytes(content);
        for (int i = 0; i < SMALL_FILES; i++) {
            Path file = local.resolve("d" + i / FILES_PER_DIRECTORY + "/f" + i);
            if (i % FILES_PER_DIRECTORY == 0) Files.createDirectories(file.getParent());
            Files.write(file, content);
        }
        times.run(directory.path(), "tar cf small.tar local");
        List<Double> puts = new ArrayList<>();
        List<Double> unpacked = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            System.out.println("small files: round " + (round + 1) + " of " + rounds);
            String put = "/put-" + round + "/d";
            puts.add(times.time(() -> {
                for (int i = 0; i < SMALL_FILES; i++)
                    http.put(server.filer(), put + i / FILES_PER_DIRECTORY + "/f" + i, content);
            }));
            String tree = "writer/unpacked-" + round;
            unpacked.add(times.run(directory.path(), "mkdir " + tree + " && tar xf small.tar -C " + tree));
        }
        times.baseline("20,000 files of 1 KiB by PUT over one connection", puts);
        times.compared("extracted by tar on the mount", unpacked, puts, MAX_SMALL_RATIO);
    }
}
