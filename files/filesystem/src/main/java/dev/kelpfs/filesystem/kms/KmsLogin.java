package dev.kelpfs.filesystem.kms;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.filesystem.kms.KmsConnection.Deadline;
import dev.kelpfs.filesystem.kms.KmsConnection.Response;
import dev.kelpfs.filesystem.kms.KmsSettings.Credentials;
import dev.kelpfs.filesystem.object.ObjectError;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Obtains and renews the token that authenticates this gateway to the KMS. Thread-safe. */
final class KmsLogin {
    private static final Logger LOG = LoggerFactory.getLogger(KmsLogin.class);
    private static final int FORBIDDEN = 403;
    /** Lease assumed for a token that reports no expiry. */
    private static final long DEFAULT_LEASE_SECONDS = Duration.ofHours(2).toSeconds();

    private final KmsConnection connection;
    private final Credentials credentials;
    private final Ticker ticker;
    /** Serializes logins. */
    private final ReentrantLock lock = new ReentrantLock();

    private String token = "";
    private long renewalNanos;

    KmsLogin(KmsConnection connection, Credentials credentials, Ticker ticker) {
        this.connection = connection;
        this.credentials = credentials;
        this.ticker = ticker;
    }

    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    private String locked(Deadline deadline, Step step) throws IOException {
        try {
            if (!lock.tryLock(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS))
                throw new IOException("timed out waiting for a concurrent login");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
        try {
            step.run();
            return token;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the current token, logging in if necessary. */
    String token(Deadline deadline) throws IOException {
        return locked(deadline, () -> {
            if (token.isEmpty()) logIn(deadline);
        });
    }

    /**
     * Logs in again after a token was rejected, and returns the new token. A static token may be returned unchanged.
     */
    String replace(String rejected, Deadline deadline) throws IOException {
        return locked(deadline, () -> {
            if (token.equals(rejected)) logIn(deadline);
        });
    }

    private void logIn(Deadline deadline) throws IOException {
        String secret = credentials.secret().read();
        if (credentials.role().isEmpty()) {
            token = secret;
            // The token's lease is unknown, so schedule an immediate renewal.
            renewalNanos = ticker.nanos();
            return;
        }
        Response response = connection.post(
                "auth/approle/login",
                new JsonObject().put("role_id", credentials.role()).put("secret_id", secret),
                "",
                deadline);
        if (response.isRetryable()) throw new IOException("login failed: " + response.problem());
        if (!response.isOk()) {
            LOG.error("the KMS rejected the login with role_id and secret_id: {}", response.problem());
            throw ObjectError.INTERNAL_ERROR.failure("the KMS rejected the login; see the server's log");
        }
        token = response.part("auth").path("client_token").stringValue("");
        renewAfter(response.part("auth"));
    }

    /** Schedules renewal halfway through the lease, which leaves time to retry. */
    private void renewAfter(JsonNode lease) {
        long seconds = lease.path("lease_duration").longValue(0);
        renewalNanos = ticker.nanos() + TimeUnit.SECONDS.toNanos(seconds > 0 ? seconds : DEFAULT_LEASE_SECONDS) / 2;
    }

    /** Renews the token if it is due for renewal, and reloads it if the token file has changed. */
    void renew(Deadline deadline) throws IOException {
        locked(deadline, () -> {
            boolean isReplaced = credentials.role().isEmpty()
                    && !token.equals(credentials.secret().read());
            if (token.isEmpty() || isReplaced) logIn(deadline);
            if (ticker.nanos() - renewalNanos < 0) return;
            Response response = connection.post("auth/token/renew-self", new JsonObject(), token, deadline);
            if (response.isOk()) {
                renewAfter(response.part("auth"));
            } else if (response.isRetryable()) {
                throw new IOException("token renewal failed: " + response.problem());
            } else if (!credentials.role().isEmpty()) {
                logIn(deadline);
            } else {
                if (response.status() == FORBIDDEN) LOG.error("the KMS rejected the token: {}", response.problem());
                renewAfter(MissingNode.getInstance());
            }
        });
    }

    /** Returns whether the KMS recognizes a token, regardless of its permissions. */
    boolean isValid(String known, Deadline deadline) throws IOException {
        return connection.get("auth/token/lookup-self", known, deadline).isOk();
    }
}
