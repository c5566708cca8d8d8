package dev.kelpfs.client;

import dev.kelpfs.client.VolumeServerClient.Response;
import dev.kelpfs.core.FileId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Deletes individual files. The receiving server forwards the request to the other replicas. If that fails partway,
 * each server is called directly, because a server that has already deleted its replica returns "not found" without
 * forwarding. While a server reports overload, the delete is retried with backoff; see {@link RetryPolicy}.
 * Thread-safe; every call blocks.
 */
final class FileDeletes {
    private static final int UNAUTHORIZED = 401;
    private static final int NOT_FOUND = 404;
    private static final int ROUNDS = 2;

    private final VolumeLocations locations;
    private final VolumeServerClient volumes;
    private final TokenProvider tokens;
    private final ClientOptions options;

    FileDeletes(VolumeLocations locations, VolumeServerClient volumes, TokenProvider tokens, ClientOptions options) {
        this.options = options;
        this.locations = locations;
        this.volumes = volumes;
        this.tokens = tokens;
    }

    /**
     * Deletes a file.
     *
     * @return false if it did not exist
     */
    boolean delete(FileId id) throws KelpException {
        long startNanos = options.ticker().nanos();
        RetryPolicy retry = new RetryPolicy(options.retryTimeout());
        for (int round = 1; ; round++) {
            try {
                // A failed earlier round may have deleted the file, so "not found" then counts as success.
                return deleteWithRetry(id, round > 1);
            } catch (KelpException e) {
                Optional<Duration> wait =
                        e.isOverload() ? retry.waitAfter(round, options.ticker().since(startNanos)) : Optional.empty();
                if (wait.isEmpty() || Thread.currentThread().isInterrupted()) throw e;
                Sleeper.of(wait.get(), "delete of " + id);
            }
        }
    }

    private boolean deleteWithRetry(FileId id, boolean failedBefore) throws KelpException {
        List<Location> servers = locations.find(id.volume(), TimeLimit.ofRead(options));
        boolean anyFailure = failedBefore;
        for (int round = 1; ; round++) {
            Optional<KelpException> failure = Optional.empty();
            boolean deleted = false;
            for (Location server : servers) {
                try {
                    deleted |= deleteOn(id, server);
                    if (deleted && !anyFailure && failure.isEmpty()) return true;
                } catch (KelpException e) {
                    if (e.isFinal() || Thread.currentThread().isInterrupted()) throw e;
                    failure.ifPresent(e::addSuppressed);
                    failure = Optional.of(e);
                }
            }
            // A failed request may still have deleted the file, so "not found" after a failure counts as success.
            if (failure.isEmpty() && (deleted || anyFailure)) return true;
            if (round == ROUNDS) {
                if (failure.isPresent()) throw failure.get();
                return false;
            }
            anyFailure |= failure.isPresent();
            List<Location> refreshed = locations.refresh(id.volume(), TimeLimit.ofRead(options));
            boolean unchanged =
                    failure.isEmpty() && refreshed.size() == servers.size() && refreshed.containsAll(servers);
            if (unchanged) return false;
            servers = refreshed;
        }
    }

    /**
     * Deletes a file on one server.
     *
     * @return false if that server does not have it
     */
    private boolean deleteOn(FileId id, Location server) throws KelpException {
        try (Response response = sendWithTokenIfNeeded(id, server)) {
            if (!response.isOk() && response.status() != NOT_FOUND) throw response.toException();
            return response.isOk();
        }
    }

    private Response sendWithTokenIfNeeded(FileId id, Location server) throws KelpException {
        String token = tokens.toWrite(id);
        Response response = send(id, server, token);
        if (response.status() != UNAUTHORIZED || !token.isEmpty()) return response;
        response.close();
        tokens.requireForWrites();
        return send(id, server, tokens.toWrite(id));
    }

    private Response send(FileId id, Location server, String token) throws KelpException {
        return volumes.send(
                volumes.request(server, id.toString(), token).DELETE().build());
    }
}
