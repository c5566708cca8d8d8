package dev.kelpfs.client;

import dev.kelpfs.client.VolumeServerClient.Response;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/**
 * Uploads content in a single request. Writing the same bytes under the same id is idempotent, so a request that gets
 * no response is resent to the same server. An upload that may choose its id moves to another volume if it fails or is
 * overdue; see {@link HedgedUploads}. A 4xx error is not retried. Thread-safe; every call blocks.
 */
final class FileUploads {
    private static final int UNAUTHORIZED = 401;
    private static final Duration DISCARD_TIMEOUT = Duration.ofSeconds(5);

    private final MasterClient masters;
    private final VolumeServerClient volumes;
    private final RandomGenerator random;
    private final ClientOptions options;
    private final FailedWriteReporter reports;
    private final HedgedUploads hedged;
    private final Executor threads;

    FileUploads(
            MasterClient masters,
            VolumeServerClient volumes,
            RandomGenerator random,
            ClientOptions options,
            FailedWriteReporter reports,
            HedgedUploads hedged,
            Executor threads) {
        this.hedged = hedged;
        this.threads = threads;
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
        UploadSteps<StoredFile> steps = new UploadSteps<>() {
            @Override
            public Assignment assign() throws KelpException {
                Assignment next = masters.assign(placement, 1);
                ids.assigned(next.id());
                return next;
            }

            @Override
            public StoredFile store(Assignment id, Duration timeout) throws KelpException {
                return send(piece, id, id.servers().get(0), timeout);
            }

            @Override
            public void discard(Assignment id) {
                FileUploads.this.discard(id);
            }
        };
        try {
            return hedged.put(first, piece.content.bytes(), steps, threads);
        } catch (KelpException e) {
            throw e;
        } catch (IOException e) {
            throw new KelpException("upload of " + first.id() + " failed: " + e, e);
        }
    }

    /** Uploads under a previously assigned id, trying every server that holds its volume. */
    StoredFile put(Piece piece, Assignment assigned) throws KelpException {
        UploadRetries retries = new UploadRetries(options);
        Assignment assignment = assigned;
        while (true) {
            Location server = assignment
                    .servers()
                    .get(retries.failures() % assignment.servers().size());
            try {
                return send(piece, assignment, server, retries.timeout());
            } catch (KelpException e) {
                reports.failed(server, e);
                // Tokens are only valid for seconds, and the id may have been assigned long ago.
                boolean tokenExpired = e.httpStatus().orElse(0) == UNAUTHORIZED && assignment == assigned;
                if (e.isFinal() && !tokenExpired) throw e;
                if (tokenExpired) assignment = assigned.withToken(masters.writeToken(assigned.first()));
                retries.waitOrThrow(e, assignment);
            }
        }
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
