package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.testkit.Await;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** A simulated user who works in one filer directory and tracks its expected contents. Not thread-safe. */
final class FilerUser {
    private static final int DIRECTORIES = 3;
    private static final int FILES = 6;
    private static final int SMALL = 2_000;
    /** Larger than one chunk at the chunk size that {@link FilerTree#put} requests. */
    private static final int LARGE = 2_500_000;

    private final FilerTree tree;
    private final String home;
    private final SplittableRandom random;
    private final String[] directories = new String[DIRECTORIES];
    /** Expected contents of all files, keyed by path. */
    private Map<String, String> files = new TreeMap<>();
    /** Expected contents once the in-flight operation completes. */
    private Map<String, String> next = files;

    private int number;

    FilerUser(FilerTree tree, String home, SplittableRandom random) {
        this.tree = tree;
        this.home = home;
        this.random = random;
        for (int i = 0; i < DIRECTORIES; i++) directories[i] = home + "/d" + i;
    }

    /**
     * Performs a random operation.
     *
     * @return false if the server is down, in which case the outcome is unknown
     */
    boolean performOperation() throws InterruptedException {
        int directory = random.nextInt(DIRECTORIES);
        String path = directories[directory] + "/f" + random.nextInt(FILES);
        next = new TreeMap<>(files);
        try {
            switch (random.nextInt(8)) {
                case 0, 1, 2, 3 -> {
                    String content = content(random.nextInt(20) == 0 ? LARGE : random.nextInt(1, SMALL));
                    next.put(path, content);
                    tree.put(path, content);
                }
                case 4, 5 -> {
                    String more = content(random.nextInt(1, SMALL));
                    next.merge(path, more, String::concat);
                    tree.append(path, more);
                }
                case 6 -> {
                    next.remove(path);
                    tree.delete(path);
                }
                default -> rename(directory);
            }
        } catch (IOException e) {
            return false;
        }
        files = next;
        return true;
    }

    private void rename(int directory) throws IOException, InterruptedException {
        String from = directories[directory];
        if (files.keySet().stream().noneMatch(path -> path.startsWith(from + "/"))) return;
        String to = home + "/moved-" + ++number;
        next.clear();
        files.forEach((path, content) ->
                next.put(path.startsWith(from + "/") ? to + path.substring(from.length()) : path, content));
        // Update before the response, so that later operations use a name that is valid after a crash; missing
        // directories are created.
        directories[directory] = to;
        if (!tree.move(from, to)) throw new AssertionError("failed to rename " + from + " to " + to);
    }

    /** Fails unless the directory matches the state before or after the last operation. */
    void verifyFiles() throws InterruptedException {
        // Right after a restart, a volume server may not be registered yet. That causes an error, not a missing file.
        Map<String, String> found = Await.value(
                "all files in " + home + " are readable", Await.MAX_TIMEOUT, () -> Optional.of(tree.all(home)));
        found.values().removeIf(String::isEmpty);
        if (!found.equals(files)) {
            assertThat(found.keySet()).as("files in " + home).isEqualTo(next.keySet());
            found.forEach((path, content) -> assertThat(content.equals(next.get(path)))
                    .as("content of " + path)
                    .isTrue());
        }
        files = found;
    }

    private String content(int length) {
        String line = home + " wrote " + ++number + " " + random.nextLong() + "\n";
        return line.repeat(length / line.length() + 1);
    }
}
