package dev.kelpfs.client;

import java.time.Duration;
import java.util.Optional;

/** The timeouts and backoff between the attempts of one upload. Not thread-safe. */
final class UploadRetries {
    private static final int MAX_ATTEMPTS = 5;

    /** The first attempt gets only a third of the time budget, leaving enough time to fail over to another server. */
    private static final int FIRST_ATTEMPT_DIVISOR = 3;

    private final ClientOptions options;
    private final long startNanos;
    private final TimeLimit time;
    private int failures;

    UploadRetries(ClientOptions options) {
        this.options = options;
        this.startNanos = options.ticker().nanos();
        this.time = TimeLimit.ofUpload(options);
    }

    /** Returns the number of attempts that have failed. */
    int failures() {
        return failures;
    }

    /** Returns how long the next attempt may wait for its server. */
    Duration timeout() {
        boolean mayRepeat = failures == 0 && !options.retryTimeout().isZero();
        return time.share(mayRepeat ? FIRST_ATTEMPT_DIVISOR : 1, options.requestTimeout());
    }

    /** Waits until the next attempt is due, or throws the failure if there is to be none. */
    void waitOrThrow(KelpException failed, Assignment id) throws KelpException {
        failures++;
        // Always allow one retry: an unresponsive first server may have used up the retry timeout while other servers
        // are healthy.
        Duration elapsed = failures == 1 ? Duration.ZERO : options.ticker().since(startNanos);
        Optional<Duration> wait = new RetryPolicy(options.retryTimeout()).waitAfter(failures, elapsed);
        if (failures >= MAX_ATTEMPTS || wait.isEmpty() || Thread.currentThread().isInterrupted()) throw failed;
        Sleeper.of(wait.get(), "upload of " + id.id());
    }
}
