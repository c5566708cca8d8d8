package dev.kelpfs.sync.follow;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OffsetTrackerTest {
    @Test
    void offsetStaysBelowOldestPendingChange() {
        OffsetTracker tracker = new OffsetTracker(10);
        tracker.begin(20);
        tracker.begin(30);
        tracker.begin(40);
        tracker.finish(30);
        assertThat(tracker.offsetNanos()).isEqualTo(19);
        assertThat(tracker.pending()).isEqualTo(2);

        tracker.finish(20);
        assertThat(tracker.offsetNanos()).isEqualTo(39);
        tracker.passed(50);
        assertThat(tracker.offsetNanos()).isEqualTo(39);
        tracker.finish(40);
        assertThat(tracker.offsetNanos()).isEqualTo(50);
    }

    @Test
    void duplicateChangeMustFinishTwice() {
        OffsetTracker tracker = new OffsetTracker(0);
        tracker.begin(20);
        tracker.begin(20);
        tracker.finish(20);
        assertThat(tracker.offsetNanos()).isEqualTo(19);
        tracker.finish(20);
        assertThat(tracker.offsetNanos()).isEqualTo(20);
    }
}
