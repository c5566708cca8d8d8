package dev.kelpfs.client;

import dev.kelpfs.client.VolumeServerClient.Response;
import java.net.ConnectException;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Uploads content in a single request. Writing the same bytes under the same id is idempotent, so a request that gets
 * no response is resent to the same server. After a 5xx error, the upload switches to a new id on another volume and
 * deletes anything stored under the old id. A 4xx error is not retried. Thread-safe; every call blocks.
 */
final class FileUploads {
    private static final int MAX_ATTEMPTS = 5;
    private static final int UNAUTHORIZED = 401;
    /** The first attempt gets only a third of the time budget, leaving enough time to fail over to another server. */
    private static final int FIRST_ATTEMPT_DIVISOR = 3;

    private static final Duration DISCARD_TIMEOUT = Duration.ofSeconds(5);

    private final MasterClient masters;
    private final VolumeServerClient volumes;
    private final RandomGenerator random;
    private final ClientOptions options;
    private final FailedWriteReporter reports;

    FileUploads(
            MasterClient masters,
            VolumeServerClient volumes,
            RandomGenerator random,
            ClientOptions options,
            FailedWriteReporter reports) {
        this.reports = reports;
        this.masters = masters;
        this.volumes = volumes;
        this.random = random;
        this.options = options;
    }

    /**
     * Content to upload.
     *
     * @param manifest whether it is a chunk manifest
     */
    record Piece(NewFile file, Content.Repeatable content, boolean manifest) {}

    /**
     * Uploads under a new id.
     *
     * @param ids notified of each id before any data is sent
     */
    StoredFile put(Piece piece, Placement placement, AssignedIds ids) throws KelpException {
        Assignment first = masters.assign(placement, 1);
        ids.assigned(first.id());
        return putFirstAt(piece, first, ids);
    }

    /**
     * Uploads under a reserved, unused id, falling back to a new id if the volume server fails.
     *
     * @param ids notified of each new id before any data is sent
     */
    StoredFile putFirstAt(Piece piece, Assignment reserved, AssignedIds ids) throws KelpException {
        long startNanos = options.ticker().nanos();
        TimeLimit time = TimeLimit.ofUpload(options);
        Assignment assignment = reserved;
        for (int attempt = 1; ; attempt++) {
            if (attempt > 1) {
                assignment = masters.assign(reserved.placement(), 1);
                ids.assigned(assignment.id());
            }
            try {
                return send(piece, assignment, assignment.servers().get(0), timeFor(attempt, time));
            } catch (KelpException e) {
                // A rejected upload stored nothing, so there is nothing to delete.
                if (e.isFinal()) throw e;
                discard(assignment);
                waitOrThrow(attempt, startNanos, e, "upload of " + assignment.id());
            }
        }
    }

    /** Uploads under a previously assigned id, trying every server that holds its volume. */
    StoredFile put(Piece piece, Assignment assigned) throws KelpException {
        long startNanos = options.ticker().nanos();
        TimeLimit time = TimeLimit.ofUpload(options);
        Assignment assignment = assigned;
        for (int attempt = 1; ; attempt++) {
            try {
                Location server = assignment
                        .servers()
                        .get((attempt - 1) % assignment.servers().size());
                return send(piece, assignment, server, timeFor(attempt, time));
            } catch (KelpException e) {
                // Tokens are only valid for seconds, and the id may have been assigned long ago.
                boolean tokenExpired = e.httpStatus().orElse(0) == UNAUTHORIZED && assignment == assigned;
                if (e.isFinal() && !tokenExpired) throw e;
                if (tokenExpired) assignment = assigned.withToken(masters.writeToken(assigned.first()));
                waitOrThrow(attempt, startNanos, e, "upload of " + assignment.id());
            }
        }
    }

    private Duration timeFor(int attempt, TimeLimit time) {
        boolean mayRepeat = attempt == 1 && !options.retryTimeout().isZero();
        return time.share(mayRepeat ? FIRST_ATTEMPT_DIVISOR : 1, options.requestTimeout());
    }

    private void waitOrThrow(int attempt, long startNanos, KelpException failed, String what) throws KelpException {
        // Always allow one retry: an unresponsive first server may have used up the retry timeout while other servers
        // are healthy.
        Duration elapsed = attempt == 1 ? Duration.ZERO : options.ticker().since(startNanos);
        Optional<Duration> wait = new RetryPolicy(options.retryTimeout()).waitAfter(attempt, elapsed);
        if (attempt >= MAX_ATTEMPTS || wait.isEmpty() || Thread.currentThread().isInterrupted()) throw failed;
        Sleeper.of(wait.get(), what);
    }

    /**
     * Sends one upload request.
     *
     * @param wait how long to wait for the server, in addition to the expected transfer time
     */
    private StoredFile send(Piece piece, Assignment assignment, Location server, Duration wait) throws KelpException {
        try (Response response = sendWithRetry(request(piece, assignment, server, wait))) {
            if (!response.isOk()) throw response.toException();
            String url = volumes.addressOf(server) + "/" + assignment.path();
            return new StoredFile(assignment.id(), piece.content.bytes(), response.etag(), url, 0);
        } catch (KelpException e) {
            reports.failed(server, e);
            throw e;
        }
    }

    private Response sendWithRetry(HttpRequest request) throws KelpException {
        try {
            return volumes.send(request);
        } catch (KelpException e) {
            Throwable cause = e.getCause();
            boolean connectionLost = !(cause instanceof HttpTimeoutException) && !(cause instanceof ConnectException);
            if (!connectionLost || Thread.currentThread().isInterrupted()) throw e;
            // Retry once: the usual cause is a pooled connection that the server has just closed.
            return volumes.send(request);
        }
    }

    private HttpRequest request(Piece piece, Assignment assignment, Location server, Duration wait) {
        MultipartBody form = new MultipartBody(random.nextLong(), random.nextLong());
        NewFile file = piece.file;
        HttpRequest.Builder request = volumes.request(server, assignment.path() + query(piece), assignment.token())
                .timeout(wait.plus(VolumeServerClient.transferTime(piece.content.bytes())))
                .header("Content-Type", form.contentType());
        file.pairs().forEach((name, value) -> request.header("Seaweed-" + name, value));
        String mime = piece.manifest ? "application/json" : file.mime();
        return request.POST(form.of(file.name(), mime, file.isGzipped(), piece.content))
                .build();
    }

    private static String query(Piece piece) {
        StringBuilder query = new StringBuilder();
        piece.file.modified().ifPresent(time -> query.append("&ts=").append(time.getEpochSecond()));
        if (piece.file.isSynced()) query.append("&fsync=true");
        if (piece.manifest) query.append("&cm=true");
        if (query.length() > 0) query.setCharAt(0, '?');
        return query.toString();
    }

    /**
     * Deletes the file left by a failed upload. Its id was never returned to the caller, so a replica that cannot be
     * deleted only wastes space.
     */
    void discard(Assignment assignment) {
        for (Location server : assignment.servers()) {
            try {
                HttpRequest request = volumes.request(server, assignment.path(), assignment.token())
                        .timeout(TimeLimit.shorter(options.requestTimeout(), DISCARD_TIMEOUT))
                        .DELETE()
                        .build();
                volumes.send(request).close();
                return;
            } catch (KelpException e) {
                if (Thread.currentThread().isInterrupted()) return;
            }
        }
    }
}
