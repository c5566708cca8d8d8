package dev.kelpfs.filesystem.kms;

import com.github.benmanes.caffeine.cache.Cache;
import dev.kelpfs.core.Caches;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.filesystem.MemoryReads;
import dev.kelpfs.filesystem.kms.KmsConnection.Deadline;
import dev.kelpfs.filesystem.kms.KmsConnection.Response;
import dev.kelpfs.filesystem.object.ObjectError;
import dev.kelpfs.filesystem.object.ObjectException;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages data keys protected by the OpenBao or Vault transit engine. Recently used keys are cached in memory, never on
 * disk. Thread-safe; calls block for a bounded time.
 *
 * <p>All methods throw {@link ObjectException}: SERVICE_UNAVAILABLE while the KMS is sealed or unreachable, and a KMS error for an unusable key.
 */
public final class KeyManagement implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KeyManagement.class);
    private static final int KEY_BYTES = 32;
    static final int MAX_CACHED_KEYS = 1000;
    static final Duration KEY_TTL = Duration.ofMinutes(5);
    private static final int MAX_CONCURRENT_CALLS = 32;
    private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(30);
    /** Interval between checks that the KMS key behind a shared data key still exists. */
    private static final Duration CONFIRM_INTERVAL = Duration.ofSeconds(2);

    private static final int BAD_REQUEST = 400;
    private static final int FORBIDDEN = 403;

    private final KmsSettings settings;
    private final Ticker ticker;
    private final KmsConnection connection;
    private final KmsLogin login;
    private final Semaphore calls = new Semaphore(MAX_CONCURRENT_CALLS, true);
    /** Unwrapped keys, by ciphertext. */
    private final Cache<String, byte[]> unwrapped;

    private final Cache<String, SharedKey> bucketKeys;
    private final PeriodicTask renewal;
    private volatile boolean isUnavailable;

    /**
     * A data key shared by the objects of a bucket.
     *
     * @param confirmedNanos when the KMS last confirmed that it can unwrap the key, in nanoseconds
     */
    private record SharedKey(DataKey key, AtomicLong confirmedNanos) {}

    private KeyManagement(KmsSettings settings, Ticker ticker) {
        this.settings = settings;
        this.ticker = ticker;
        this.connection = new KmsConnection(settings);
        this.login = new KmsLogin(connection, settings.credentials(), ticker);
        this.unwrapped = keyCache(ticker);
        this.bucketKeys = keyCache(ticker);
        this.renewal = new PeriodicTask(
                "renewing the KMS token",
                Thread.ofVirtual().name("kelp-kms-renewal").factory(),
                ticker,
                RENEWAL_INTERVAL,
                this::renew);
    }

    /** Returns a cache that avoids a KMS call for every request, and forgets each key after five minutes. */
    static <T> Cache<String, T> keyCache(Ticker ticker) {
        return Caches.expiring(MAX_CACHED_KEYS, KEY_TTL, ticker);
    }

    /** Starts the client. Succeeds even if the KMS is currently unreachable. */
    public static KeyManagement start(KmsSettings settings, Ticker ticker) {
        KeyManagement started = new KeyManagement(settings, ticker);
        if (settings.address().getScheme().equals("http")
                && !settings.address().getHost().matches("localhost|127\\..*|\\[::1]")) {
            LOG.warn(
                    "the connection to the KMS at {} is unencrypted, which exposes object keys to eavesdroppers;"
                            + " use https://",
                    settings.address());
        }
        started.renewal.startImmediately();
        return started;
    }

    /** Resolves a client-supplied key ID to a transit engine key name. */
    public String name(String id) {
        if (KeyNames.isDefault(id)) {
            if (!settings.defaultKey().isEmpty())
                return KeyNames.of(settings.defaultKey()).orElseThrow();
            throw ObjectError.KMS_NOT_FOUND.failure(
                    "This server has no default key; specify one with x-amz-server-side-encryption-aws-kms-key-id");
        }
        return KeyNames.of(id).orElseThrow(() -> ObjectError.KMS_NOT_FOUND.failure("Invalid keyId '" + id + "'"));
    }

    /**
     * Generates a new data key.
     *
     * @param name the name of the KMS key that wraps it
     */
    public DataKey create(String name) {
        Response response = call("datakey/plaintext", name, new JsonObject().put("bits", KEY_BYTES * 8));
        DataKey key = new DataKey(key(response), wrapped(name, response));
        unwrapped.put(key.wrapped().ciphertext(), key.bytes());
        return key;
    }

    /** Like {@link #create}, but returns a key that all objects of a bucket share for a few minutes. */
    public DataKey ofBucket(String bucket, String name) {
        SharedKey known = bucketKeys.getIfPresent(bucket + "/" + name);
        if (known != null) {
            confirm(bucket + "/" + name, known);
            return known.key;
        }
        DataKey key = create(name);
        bucketKeys.put(bucket + "/" + name, new SharedKey(key, new AtomicLong(ticker.nanos())));
        return key;
    }

    /**
     * Periodically verifies that the KMS can still unwrap a shared key. Data stored under a deleted key would be lost.
     */
    private void confirm(String name, SharedKey shared) {
        long confirmedNanos = shared.confirmedNanos.get();
        if (ticker.since(confirmedNanos).compareTo(CONFIRM_INTERVAL) < 0
                || !shared.confirmedNanos.compareAndSet(confirmedNanos, ticker.nanos())) return;
        WrappedKey wrapped = shared.key.wrapped();
        try {
            key(call("decrypt", wrapped.name(), new JsonObject().put("ciphertext", wrapped.ciphertext())));
        } catch (ObjectException e) {
            // A KMS outage does not mean that the key was deleted, so keep using it.
            if (e.error() == ObjectError.SERVICE_UNAVAILABLE) return;
            bucketKeys.invalidate(name);
            unwrapped.invalidate(wrapped.ciphertext());
            throw e;
        }
    }

    /** Unwraps a stored key. */
    public byte[] open(WrappedKey key) {
        byte[] known = unwrapped.getIfPresent(key.ciphertext());
        if (known != null) return known;
        byte[] bytes = key(call("decrypt", key.name(), new JsonObject().put("ciphertext", key.ciphertext())));
        unwrapped.put(key.ciphertext(), bytes);
        return bytes;
    }

    /** Returns a rewrapper for stored keys. The result is not thread-safe. */
    public KeyRewrapper latestVersions() {
        return new KeyRewrapper(this::rewrap, ticker);
    }

    private WrappedKey rewrap(WrappedKey key) {
        return wrapped(key.name(), call("rewrap", key.name(), new JsonObject().put("ciphertext", key.ciphertext())));
    }

    private static WrappedKey wrapped(String name, Response response) {
        String ciphertext = text(response, "ciphertext");
        if (ciphertext.isEmpty())
            throw ObjectError.KMS_INVALID_STATE.failure("the KMS response contains no wrapped key");
        return new WrappedKey(name, ciphertext);
    }

    private static String text(Response response, String member) {
        return response.part("data").path(member).stringValue("");
    }

    private static byte[] key(Response response) {
        byte[] key = Base64.getDecoder().decode(text(response, "plaintext"));
        if (key.length == KEY_BYTES) return key;
        throw ObjectError.KMS_INVALID_STATE.failure(
                "the KMS returned a key of " + key.length + " bytes, expected " + KEY_BYTES);
    }

    private Response call(String operation, String name, JsonObject body) {
        MemoryReads.requireBlockingAllowed();
        Deadline deadline = Deadline.in(ticker, settings.timeout());
        try {
            // While the KMS is down, fail fast instead of queueing, to keep threads free for other requests.
            long waitNanos = isUnavailable ? 0 : settings.timeout().toNanos();
            if (!calls.tryAcquire(waitNanos, TimeUnit.NANOSECONDS)) throw unavailable("too many pending calls", "");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ObjectError.SERVICE_UNAVAILABLE.failure("interrupted while waiting for the KMS");
        }
        try {
            Response response = authorized(settings.mount() + "/" + operation + "/" + name, name, body, deadline);
            if (!response.isOk()) throw failure(name, response);
            if (isUnavailable) LOG.info("the KMS at {} is available again", settings.address());
            isUnavailable = false;
            return response;
        } catch (IOException e) {
            throw unavailable("no response", e.toString());
        } finally {
            calls.release();
        }
    }

    private Response authorized(String path, String name, JsonObject body, Deadline deadline) throws IOException {
        String token = login.token(deadline);
        Response response = connection.post(path, body, token, deadline);
        if (response.status() == FORBIDDEN && !login.isValid(token, deadline)) {
            // The token has expired.
            token = login.replace(token, deadline);
            response = connection.post(path, body, token, deadline);
        }
        if (response.status() != FORBIDDEN || !login.isValid(token, deadline)) return response;
        throw ObjectError.KMS_NOT_FOUND.failure(
                "Key '" + name + "' does not exist, or this server is not authorized to use it");
    }

    private ObjectException failure(String name, Response response) {
        String problem = response.problem();
        if (response.isRetryable()) return unavailable(problem, "");
        if (response.status() != BAD_REQUEST) {
            LOG.error("the KMS at {} rejected a call for key {}: {}", settings.address(), name, problem);
            return ObjectError.INTERNAL_ERROR.failure("the KMS rejected the call; see the server's log");
        }
        if (problem.contains("key not found"))
            return ObjectError.KMS_NOT_FOUND.failure("Key '" + name + "' does not exist");
        if (problem.contains("disallowed by policy")) {
            return ObjectError.KMS_DISABLED.failure("The required version of key '" + name + "' is disabled");
        }
        if (problem.contains("message authentication failed")) {
            return ObjectError.ACCESS_DENIED.failure(
                    "The object's key was not encrypted with key '" + name + "', or was modified");
        }
        return ObjectError.KMS_INVALID_STATE.failure("Key '" + name + "' cannot be used: " + problem);
    }

    /**
     * Marks the KMS as unavailable and returns the error for the client.
     *
     * @param detail extra information for the log only
     */
    private ObjectException unavailable(String reason, String detail) {
        // Log once per outage, not per request.
        if (!isUnavailable) LOG.warn("the KMS at {} is unavailable: {} {}", settings.address(), reason, detail);
        isUnavailable = true;
        return ObjectError.SERVICE_UNAVAILABLE.failure(
                "The key management service is unavailable: " + reason + ". Please try again.");
    }

    private void renew() {
        unwrapped.cleanUp();
        bucketKeys.cleanUp();
        settings.connections()
                .files()
                .refresh()
                .forEach(problem -> LOG.error("{}; keeping the previous certificate", problem));
        try {
            login.renew(Deadline.in(ticker, settings.timeout()));
        } catch (ObjectException e) {
            // Already logged; the next run retries.
        } catch (IOException e) {
            if (!renewal.isClosed()) unavailable("no response", e.toString());
        }
    }

    @Override
    public void close() {
        renewal.close();
        connection.close();
    }

    /**
     * A key that wraps object keys.
     *
     * @param bytes the 32-byte plaintext key, held only in memory
     * @param wrapped the encrypted form that is stored
     */
    public record DataKey(byte[] bytes, WrappedKey wrapped) {
        /** Omits the key to keep it out of logs. */
        @Override
        public String toString() {
            return "DataKey[" + wrapped + "]";
        }
    }

    /**
     * A data key in its stored form, encrypted by a key that never leaves the KMS.
     *
     * @param name the name of that KMS key
     * @param ciphertext text such as {@code vault:v1:…}, where the number is the version of the KMS key
     */
    public record WrappedKey(String name, String ciphertext) {
        /** Returns the KMS key version, or 0 if the ciphertext does not include it. */
        long version() {
            String[] parts = ciphertext.split(":", 3);
            return parts.length == 3 && parts[1].matches("v[0-9]{1,18}") ? Long.parseLong(parts[1].substring(1)) : 0;
        }
    }
}
