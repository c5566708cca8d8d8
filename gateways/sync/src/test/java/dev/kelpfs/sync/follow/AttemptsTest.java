package dev.kelpfs.sync.follow;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AttemptsTest {
    private final Attempts attempts = new Attempts();

    @Test
    void rejectedChangeIsDeferredQuickly() {
        assertThat(attempts.failed(false, 0)).isFalse();
        assertThat(attempts.failed(false, 0)).isFalse();
        assertThat(attempts.isRejected()).isTrue();
        assertThat(attempts.failed(false, 0)).isTrue();
    }

    @Test
    void keepsRetryingDuringTargetOutage() {
        for (int i = 0; i < 1000; i++) assertThat(attempts.failed(true, 5)).isFalse();
        assertThat(attempts.isRejected()).isFalse();
    }

    @Test
    void defersChangeThatFailsWhileOthersSucceed() {
        for (int i = 0; i < 8; i++)
            assertThat(attempts.failed(true, i)).as("attempt " + i).isFalse();
        assertThat(attempts.failed(true, 8)).isTrue();
    }
}
