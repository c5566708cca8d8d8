package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.benchmarks.runner.Endpoint;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Workspace;
import dev.kelpfs.testkit.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;

/** Writes the lists of request targets, one per line, that the load generator reads. Not thread-safe. */
final class TargetFiles {
    private static final int IDS_PER_ASSIGN = 250;
    private static final int ASSIGNS_PER_WINDOW = 32;
    private static final int NAMES_PER_DIRECTORY = 1000;

    private final Workspace workspace;
    private final RandomGenerator random = new Seed(1).random();
    private int nextName;

    TargetFiles(Workspace workspace) {
        this.workspace = workspace;
    }

    /** Writes a list, replacing an earlier one with the same name. */
    Path write(String name, List<String> targets) throws IOException {
        return Files.write(workspace.resolve(name + ".targets"), targets);
    }

    /** Lists unused file ids, shuffled so that consecutive requests go to different volumes. */
    Path freshIds(Endpoint master, int count, String parameters) throws IOException, InterruptedException {
        List<String> ids = new ArrayList<>();
        while (ids.size() < count) {
            int start = ids.size();
            for (int i = 0; i < ASSIGNS_PER_WINDOW; i++)
                ids.addAll(workspace.http().assign(master.address(), IDS_PER_ASSIGN, parameters));
            Collections.shuffle(ids.subList(start, ids.size()), random);
        }
        return write("fresh", ids);
    }

    /** Assigns and stores files one by one, so that they are spread over all volumes, and lists them. */
    Path storedIds(String name, Servers.BlobStore store, int count, String type, byte[] content) throws Exception {
        String[] ids = new String[count];
        Run.inParallel(count, i -> {
            ids[i] = workspace.http().assign(store.master().address());
            workspace.http().put(store.volume().address(), ids[i], type, content);
        });
        return write(name, List.of(ids));
    }

    /** Returns unused paths in subdirectories of {@code root}, in random order. */
    List<String> freshPaths(String root, int count) {
        List<String> paths = new ArrayList<>(count);
        for (int i = 0; i < count; i++, nextName++)
            paths.add(String.format(Locale.ROOT, "%s/%05d/%08d", root, nextName / NAMES_PER_DIRECTORY, nextName));
        Collections.shuffle(paths, random);
        return paths;
    }
}
