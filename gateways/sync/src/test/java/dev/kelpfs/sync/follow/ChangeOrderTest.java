package dev.kelpfs.sync.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.sync.follow.ChangeOrder.Kind;
import dev.kelpfs.sync.follow.ChangeOrder.Step;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.wire.filer.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ChangeOrderTest {
    private final ChangeOrder order = new ChangeOrder();

    @Test
    void serializesChangesToSamePath() {
        Step first = add(file("/a/x"));
        Step second = add(file("/a/x"));
        Step other = add(file("/a/y"));

        assertThat(first.isReady()).isTrue();
        assertThat(second.isReady()).isFalse();
        assertThat(other.isReady()).isTrue();
        assertThat(order.finish(first)).containsExactly(second);
    }

    @Test
    void directoryChangeIsBarrierForItsSubtree() {
        Step before = add(file("/a/b/x"));
        Step sibling = add(file("/a/bb"));
        Step directory = add(directory("/a/b"));
        Step after = add(file("/a/b/c/y"));

        assertThat(sibling.isReady()).isTrue();
        assertThat(directory.isReady()).isFalse();
        assertThat(order.finish(before)).containsExactly(directory);
        assertThat(after.isReady()).isFalse();
        assertThat(order.finish(directory)).containsExactly(after);
    }

    @Test
    void renameBlocksBothPaths() {
        Step rename = add(new Change(
                1,
                Optional.of(new Located("/from", entry(false))),
                Optional.of(new Located("/to", entry(false))),
                List.of()));
        Step from = add(file("/from"));
        Step to = add(file("/to"));

        assertThat(order.finish(rename)).containsExactlyInAnyOrder(from, to);
    }

    /** Dependent changes finish in order regardless of scheduling, and every change finishes. */
    @Test
    void randomChangesFinishInOrder() {
        SplittableRandom random = Seed.announced("ChangeOrderTest").random();
        List<Step> ready = new ArrayList<>();
        List<Step> all = new ArrayList<>();
        Map<Step, Integer> ended = new HashMap<>();
        while (ended.size() < 3000) {
            if (all.size() < 3000 && random.nextInt(3) > 0) {
                String path = "/" + random.nextInt(3) + "/" + random.nextInt(3)
                        + (random.nextBoolean() ? "/" + random.nextInt(3) : "");
                Step step = add(random.nextInt(4) == 0 ? directory(path) : file(path));
                all.add(step);
                if (step.isReady()) ready.add(step);
            } else if (!ready.isEmpty()) {
                Step step = ready.remove(random.nextInt(ready.size()));
                ended.put(step, ended.size());
                ready.addAll(order.finish(step));
            }
        }
        for (int i = 0; i < all.size(); i++) {
            int end = ended.get(all.get(i));
            for (int j = i + 1; j < Math.min(all.size(), i + 50); j++) {
                if (overlap(all.get(i).change, all.get(j).change))
                    assertThat(ended.get(all.get(j))).isGreaterThan(end);
            }
        }
    }

    private static boolean overlap(Change change, Change other) {
        String path = change.paths().getFirst();
        String otherPath = other.paths().getFirst();
        return path.equals(otherPath)
                || change.isDirectory() && otherPath.startsWith(path + "/")
                || other.isDirectory() && path.startsWith(otherPath + "/");
    }

    private Step add(Change change) {
        return order.add(change, Kind.LOGGED, 1);
    }

    private static Change file(String path) {
        return new Change(1, Optional.empty(), Optional.of(new Located(path, entry(false))), List.of());
    }

    private static Change directory(String path) {
        return new Change(1, Optional.empty(), Optional.of(new Located(path, entry(true))), List.of());
    }

    private static Entry entry(boolean isDirectory) {
        return Entry.newBuilder().setIsDirectory(isDirectory).build();
    }
}
