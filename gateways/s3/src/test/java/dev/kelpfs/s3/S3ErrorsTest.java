package dev.kelpfs.s3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.client.KelpException;
import dev.kelpfs.s3.monitoring.Monitor.Outcome;
import org.junit.jupiter.api.Test;

class S3ErrorsTest {
    private static final String INTERNAL = "assignment rejected by master 10.0.0.3:9333";

    private static final class Failure extends KelpException {
        private static final long serialVersionUID = 1L;
        private final Reason reason;

        Failure(Reason reason) {
            super(INTERNAL);
            this.reason = reason;
        }

        @Override
        public Reason reason() {
            return reason;
        }
    }

    /** Users are untrusted, so internal error details must stay in the log. */
    @Test
    void doesNotLeakInternalDetails() {
        for (KelpException.Reason reason : KelpException.Reason.values()) {
            Outcome outcome = S3Errors.outcome(new Failure(reason));
            assertThat(outcome.reason()).as(reason.name()).isNotEmpty().doesNotContain("10.0.0.3");
            assertThat(outcome.status()).as(reason.name()).isEqualTo(reason == KelpException.Reason.OTHER ? 500 : 503);
        }
    }
}
