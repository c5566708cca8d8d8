package dev.kelpfs.benchmarks.harness;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs {@code git status} and {@code du} on a tree of 50,000 files, on a mount and on the local disk. */
final class MountedTree {
    private static final int FILES = 50_000;
    private static final int FILES_PER_DIRECTORY = 100;
    private static final int FILE_BYTES = 1024;
    private static final int CONNECTIONS = 16;
    private static final double MAX_RATIO = 3;
    /**
     * Git command prefix that compares only sizes and timestamps, because the index is built from the local tree, whose
     * inodes differ from the mount's.
     */
    private static final String GIT =
            "git --no-optional-locks -c core.checkStat=minimal -c core.trustctime=false --git-dir=tree.git --work-tree=";

    private final ComparedTimes times;
    private final Path directory;

    /**
     * Creates the benchmark.
     *
     * @param directory contains the mount as {@code writer}
     */
    MountedTree(ComparedTimes times, Path directory) {
        this.times = times;
        this.directory = directory;
    }

    void measure(HttpFiles http, InetSocketAddress filer, int rounds) throws IOException, InterruptedException {
        System.out.println("tree: creating " + FILES + " files");
        byte[] content = new byte[FILE_BYTES];
        new SplittableRandom(3).nextBytes(content);
        store(http, filer, content);
        // List the tree first to cache the timestamps of all files.
        times.run(directory, "du -s writer/tree");
        for (int i = 0; i < FILES; i++) {
            Path local = directory.resolve("tree/" + name(i));
            if (i % FILES_PER_DIRECTORY == 0) Files.createDirectories(local.getParent());
            Files.write(local, content);
            Files.setLastModifiedTime(local, Files.getLastModifiedTime(directory.resolve("writer/tree/" + name(i))));
        }
        times.run(directory, "git init -q --bare tree.git && " + GIT + "tree add -A");
        List<List<Double>> seconds =
                List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        times.run(directory, GIT + "writer/tree diff-files --quiet");
        List<String> lines =
                List.of(GIT + "tree status", GIT + "writer/tree status", "du -s tree", "du -s writer/tree");
        for (String line : lines) times.run(directory, line);
        for (int round = 0; round < rounds; round++) {
            for (int i = 0; i < lines.size(); i++) seconds.get(i).add(times.run(directory, lines.get(i)));
        }
        times.baseline("git status of 50,000 files on the local disk", seconds.get(0));
        times.compared("on the mount, warm cache", seconds.get(1), seconds.get(0), MAX_RATIO);
        times.baseline("du of 50,000 files on the local disk", seconds.get(2));
        times.compared("on the mount, warm cache", seconds.get(3), seconds.get(2), MAX_RATIO);
    }

    private static String name(int number) {
        return "d" + number / FILES_PER_DIRECTORY + "/f" + number;
    }

    private static void store(HttpFiles http, InetSocketAddress filer, byte[] content)
            throws IOException, InterruptedException {
        try (ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS)) {
            List<Future<?>> parts = new ArrayList<>();
            for (int thread = 0; thread < CONNECTIONS; thread++) {
                int first = thread;
                parts.add(threads.submit(() -> {
                    for (int i = first; i < FILES; i += CONNECTIONS) http.put(filer, "/tree/" + name(i), content);
                    return null;
                }));
            }
            for (Future<?> part : parts) part.get();
        } catch (ExecutionException e) {
            throw new IOException("failed to create the files", e.getCause());
        }
    }
}
