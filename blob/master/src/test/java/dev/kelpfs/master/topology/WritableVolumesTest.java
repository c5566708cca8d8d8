package dev.kelpfs.master.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.placement.PlacementConstraints;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests picking while volumes are added and removed one at a time. */
class WritableVolumesTest {
    private static final PlacementConstraints ANYWHERE = PlacementConstraints.anywhere(ReplicaPlacement.SINGLE);
    private static final WritableVolume.Shared SHARED =
            new WritableVolume.Shared(1 << 30, 1 << 29, new PendingVolumes());

    private final WritableVolumes volumes = new WritableVolumes();

    private static WritableVolume volume(int id, NodeLiveness liveness) {
        NodeLocation location = new NodeLocation("a", "a:1", "a:1", 2, "dc", "rack");
        return new WritableVolume(new VolumeId(id), List.of(location), new VolumeLoad(), liveness, SHARED);
    }

    @Test
    void picksOnlyCurrentVolumes() {
        SplittableRandom random = new SplittableRandom(7);
        List<WritableVolume> expected = new ArrayList<>();
        for (int id = 1; id <= 20_000; id++) {
            // Alternates between growing and shrinking to empty.
            boolean grows = id / 2_000 % 2 == 0;
            if (expected.isEmpty() || random.nextInt(100) < (grows ? 80 : 20)) {
                WritableVolume added = volume(id, NodeLiveness.values()[random.nextInt(3)]);
                expected.add(added);
                volumes.add(added);
            } else {
                volumes.withdraw(expected.remove(random.nextInt(expected.size())));
            }
            assertThat(volumes.size()).isEqualTo(expected.size());
            Optional<WritableVolume> picked = volumes.pick(ANYWHERE, random::nextInt);
            assertThat(picked.isPresent()).isEqualTo(!expected.isEmpty());
            if (id % 100 == 0) assertThat(volumes.volumes()).containsExactlyInAnyOrderElementsOf(expected);
        }
    }

    @Test
    void prefersVolumesWithBestLiveness() {
        SplittableRandom random = new SplittableRandom(7);
        WritableVolume confirmed = volume(1, NodeLiveness.CONFIRMED);
        WritableVolume reachable = volume(2, NodeLiveness.REACHABLE);
        WritableVolume presumed = volume(3, NodeLiveness.PRESUMED);
        List.of(presumed, confirmed, reachable).forEach(volumes::add);
        for (WritableVolume first : List.of(confirmed, reachable, presumed)) {
            for (int i = 0; i < 20; i++)
                assertThat(volumes.pick(ANYWHERE, random::nextInt)).contains(first);
            volumes.withdraw(first);
        }
        assertThat(volumes.pick(ANYWHERE, random::nextInt)).isEmpty();
    }

    /**
     * A volume is replaced when its servers change. A caller that found none during the swap would trigger needless
     * volume growth.
     */
    @Test
    void pickSucceedsDuringReplacement() {
        WritableVolume first = volume(1, NodeLiveness.CONFIRMED);
        volumes.add(first);
        CompletableFuture<Void> replacing = CompletableFuture.runAsync(() -> {
            WritableVolume last = first;
            for (int i = 0; i < 200_000; i++) {
                WritableVolume next = volume(1, NodeLiveness.CONFIRMED);
                volumes.add(next);
                volumes.withdraw(last);
                last = next;
            }
        });
        SplittableRandom random = new SplittableRandom(7);
        while (!replacing.isDone())
            assertThat(volumes.pick(ANYWHERE, random::nextInt)).isPresent();
        replacing.join();
    }
}
