package dev.kelpfs.sync.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.sync.follow.FollowerStatus.FailedPath;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class FailedPathsTest {
    private final FailedPaths failures = new FailedPaths();

    @Test
    void backsOffAndPersistsReasons() throws Exception {
        failures.add("/a", 7, "chunk lost", 0);
        assertThat(failures.takeDue(seconds(4), 10)).isEmpty();
        assertThat(failures.takeDue(seconds(5), 10))
                .singleElement()
                .satisfies(item ->
                        assertThat(item.getPath() + " " + item.getReason()).isEqualTo("/a chunk lost"));
        failures.add("/a", 9, "still lost", seconds(5));
        assertThat(failures.takeDue(seconds(14), 10)).isEmpty();
        assertThat(failures.takeDue(seconds(15), 10)).hasSize(1);

        FailedPaths restored = new FailedPaths();
        restored.restore(failures.encode(), seconds(100));
        assertThat(restored.takeDue(seconds(100), 10)).singleElement().satisfies(item -> {
            assertThat(item.getTsNs()).isEqualTo(9);
            assertThat(item.getAttempts()).isEqualTo(2);
            assertThat(item.getReason()).isEqualTo("still lost");
        });
    }

    @Test
    void waitingPathIsNotAFailure() {
        failures.add("/directory", 7, FailedPaths.WAITING, 0);
        failures.add("/a", 7, "chunk lost", 0);
        assertThat(failures.failed()).isEqualTo(1);
        assertThat(failures.examples()).containsExactly(new FailedPath("/a", "chunk lost", 1));
        assertThat(failures.takeDue(seconds(5), 10)).hasSize(2);
        assertThat(failures.resolve("/directory")).isFalse();
        assertThat(failures.takeDue(seconds(30), 10)).hasSize(1);
        for (int i = 0; i < 11; i++) failures.add("/kept", 7, FailedPaths.WAITING, 0);
        assertThat(failures.all()).hasSize(2);
        assertThat(failures.add("/kept", 7, FailedPaths.WAITING, 0)).isTrue();
        assertThat(failures.all())
                .as("gives up on a directory that never goes away")
                .hasSize(1);
    }

    @Test
    void failuresDoNotCountTowardsWaitLimit() {
        for (int i = 0; i < 20; i++) failures.add("/directory", 7, "the target is down", 0);
        failures.add("/directory", 7, FailedPaths.WAITING, 0);
        assertThat(failures.all())
                .singleElement()
                .satisfies(item -> assertThat(item.getAttempts()).isEqualTo(1));
    }

    @Test
    void limitsTrackedPaths() {
        for (int i = 0; i < FailedPaths.MAX_PATHS; i++)
            assertThat(failures.add("/" + i, 1, "lost", 0)).isTrue();
        assertThat(failures.add("/one more", 1, "lost", 0)).isFalse();
        assertThat(failures.add("/5", 1, "lost", 0)).as("already tracked path").isTrue();
        assertThat(failures.resolve("/5")).isTrue();
        assertThat(failures.add("/one more", 1, "lost", 0)).isTrue();
    }

    private static long seconds(int seconds) {
        return TimeUnit.SECONDS.toNanos(seconds);
    }
}
