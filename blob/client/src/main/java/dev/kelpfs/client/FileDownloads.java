package dev.kelpfs.client;

import dev.kelpfs.client.VolumeServerClient.Response;
import dev.kelpfs.core.ExpectedChunk;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.VolumeId;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads files. Tries every replica of the volume and, if all fail, looks up the volume again and tries once more. While
 * a server reports overload or no master responds, the known servers are retried with backoff; see {@link RetryPolicy}.
 * The total time is bounded by the read's {@link TimeLimit}. A replica that is overdue (see {@link HedgeDelay}) keeps its request
 * while the next one is tried, and the first response wins. A server that timed out or was overdue is moved to the end of the replica
 * list for one minute, or until it responds. A body that stalls is
 * resumed from another replica. Thread-safe; every call blocks.
 */
final class FileDownloads {
    private static final int UNAUTHORIZED = 401;
    private static final int NOT_FOUND = 404;
    private static final int RANGE_NOT_SATISFIABLE = 416;
    /**
     * Number of steps to reserve time for after the first pass over the replicas: the location lookup and the second
     * pass.
     */
    private static final int LATER_STEPS = 2;

    /** A body has stalled if nothing arrives for this multiple of the hedge delay. */
    private static final int STALL_FACTOR = 4;

    /** Number of responses per file that are given up when they stall. Later ones get the full idle timeout. */
    private static final int MAX_STALLS = 2;

    private static final Duration INITIAL_LOOKUP_TIMEOUT = Duration.ofSeconds(1);

    private final VolumeLocations locations;
    private final VolumeServerClient volumes;
    private final TokenProvider tokens;
    private final ClientOptions options;
    private final UnresponsiveServers unresponsive;
    private final HedgeDelay delay = new HedgeDelay();
    private final Executor threads;
    private final LongFunction<Duration> masterOutageDuration;

    /**
     * Creates a downloader.
     *
     * @param masterOutageDuration given a read's start time, returns how long no master has been reachable
     */
    FileDownloads(
            VolumeLocations locations,
            VolumeServerClient volumes,
            TokenProvider tokens,
            ClientOptions options,
            LongFunction<Duration> masterOutageDuration,
            Executor threads) {
        this.threads = threads;
        this.masterOutageDuration = masterOutageDuration;
        this.options = options;
        this.locations = locations;
        this.volumes = volumes;
        this.tokens = tokens;
        this.unresponsive = new UnresponsiveServers(options.ticker());
    }

    /**
     * Opens a file.
     *
     * @param range the bytes to read, or empty for the whole file
     */
    Optional<FileContent> open(FileId id, Optional<ByteRange> range, ExpectedChunk expected) throws KelpException {
        AtomicInteger responses = new AtomicInteger(1);
        Optional<Response> found = fetch(new Read(id, "GET", range, expected, true));
        if (found.isEmpty()) return Optional.empty();
        Response response = found.get();
        OptionalLong bodyBytes = FileInfoHeaders.bodyBytes(response.headers());
        boolean part = response.status() == 206;
        OptionalLong totalBytes = part ? FileInfoHeaders.totalBytes(response.headers()) : bodyBytes;
        long offset = part ? FileInfoHeaders.offset(response.headers()) : 0;
        FileInfo info = FileInfoHeaders.info(response.headers(), totalBytes);
        boolean isEntireFile = offset == 0 && bodyBytes.equals(totalBytes);
        ResumableInputStream body = new ResumableInputStream(
                response.body(),
                offset,
                bodyBytes,
                isEntireFile,
                info.etag(),
                rest -> fetch(
                        new Read(id, "GET", Optional.of(rest), expected, responses.incrementAndGet() <= MAX_STALLS)));
        return Optional.of(new FileContent(info, offset, bodyBytes, body));
    }

    Optional<FileInfo> info(FileId id) throws KelpException {
        Optional<Response> found = fetch(new Read(id, "HEAD", Optional.empty(), ExpectedChunk.UNKNOWN, false));
        if (found.isEmpty()) return Optional.empty();
        try (Response response = found.get()) {
            return Optional.of(FileInfoHeaders.info(response.headers(), FileInfoHeaders.bodyBytes(response.headers())));
        }
    }

    private Optional<Response> fetch(Read read) throws KelpException {
        long startNanos = options.ticker().nanos();

        RetryPolicy retry = new RetryPolicy(options.retryTimeout());
        for (int round = 1; ; round++) {
            try {
                return requestWithRetry(read);
            } catch (KelpException e) {
                Optional<Duration> wait = e.isOverload()
                        ? retry.waitAfter(round, options.ticker().since(startNanos))
                        : read.isMasterUnreachable
                                ? retry.waitAfter(round, masterOutageDuration.apply(startNanos))
                                : Optional.empty();
                if (wait.isEmpty() || Thread.currentThread().isInterrupted()) throw e;
                Sleeper.of(wait.get(), "read of " + read.id);
            }
        }
    }

    /** The state of one read across all its rounds. */
    private final class Read {
        final FileId id;
        final String method;
        final Optional<ByteRange> range;
        final ExpectedChunk expected;
        final TimeLimit time = TimeLimit.ofRead(options);

        /** Whether a stalled response is given up early. Cleared once every replica has been tried. */
        volatile boolean detectsStalls;

        /**
         * Timeout for the next master lookup. It doubles after each attempt, so that a lookup on a slow master
         * eventually succeeds.
         */
        Duration lookupTimeout = INITIAL_LOOKUP_TIMEOUT;
        /** True if the location lookup in the last round reached no master, so the cached locations were used again. */
        boolean isMasterUnreachable;

        Read(FileId id, String method, Optional<ByteRange> range, ExpectedChunk expected, boolean detectsStalls) {
            this.id = id;
            this.method = method;
            this.range = range;
            this.expected = expected;
            this.detectsStalls = detectsStalls;
        }
    }

    private Optional<Response> requestWithRetry(Read read) throws KelpException {
        VolumeId volume = read.id.volume();
        read.isMasterUnreachable = false;
        List<Location> known = unresponsive.deprioritize(locations.find(volume, read.time));
        if (known.isEmpty()) return Optional.empty();
        List<KelpException> failures = new ArrayList<>();
        if (known.size() == 1) read.detectsStalls = false;
        Response response = tryServers(read, known, LATER_STEPS, failures);
        if (response != null) return Optional.of(response);
        read.detectsStalls = false;
        List<Location> refreshed = unresponsive.deprioritize(currentServers(read, known, !failures.isEmpty()));
        // If no server has the file, a second round only helps if the volume's locations have changed.
        boolean retry = !failures.isEmpty() || !sameServers(known, refreshed);
        if (retry) {
            failures.clear();
            response = tryServers(read, refreshed, 0, failures);
            if (response != null) return Optional.of(response);
        }
        if (failures.isEmpty() && !read.isMasterUnreachable) return Optional.empty();
        if (failures.isEmpty()) {
            throw KelpException.unavailable(read.id
                    + " was not found on any known server, and no master is available to look up other locations");
        }
        KelpException last = failures.get(failures.size() - 1);
        failures.subList(0, failures.size() - 1).forEach(last::addSuppressed);
        throw last;
    }

    /**
     * Refreshes the volume's locations.
     *
     * @param hasFailures whether any known server failed instead of returning 404; if so, the known servers are retried
     *     when no master responds
     */
    private List<Location> currentServers(Read read, List<Location> known, boolean hasFailures) throws KelpException {
        if (!hasFailures) return locations.refresh(read.id.volume(), read.time);
        Optional<List<Location>> refreshed =
                locations.tryRefresh(read.id.volume(), read.time.atMost(read.lookupTimeout));
        read.isMasterUnreachable = refreshed.isEmpty();
        read.lookupTimeout = TimeLimit.shorter(read.lookupTimeout.plus(read.lookupTimeout), TimeLimit.IDLE_TIMEOUT);
        return refreshed.orElse(known);
    }

    private static boolean sameServers(List<Location> before, List<Location> refreshed) {
        return before.size() == refreshed.size() && before.containsAll(refreshed);
    }

    /**
     * Tries each server in turn, without waiting for one that is overdue.
     *
     * @param laterSteps the number of subsequent steps to reserve time for
     * @param failures collects the errors of servers that failed
     * @return null if no server has the file
     */
    private @Nullable Response tryServers(
            Read read, List<Location> servers, int laterSteps, List<KelpException> failures) throws KelpException {
        String description = "read of " + read.id;
        try (Race<Reply> race = new Race<>(description, servers.size() > 1 ? threads : Runnable::run, Reply::close)) {
            int started = 0;
            int running = 0;
            while (started < servers.size() || running > 0) {
                Optional<Reply> reply = Optional.empty();
                if (started < servers.size()) {
                    Location server = servers.get(started);
                    Duration limit = read.time.share(servers.size() + laterSteps - started, options.requestTimeout());
                    race.start(() -> attempt(read, server, limit));
                    started++;
                    running++;
                    if (started < servers.size()) {
                        reply = delay.await(race, Duration.ZERO);
                        if (reply.isEmpty()) {
                            unresponsive.add(server.url());
                            continue;
                        }
                    }
                }
                Response response = accept(reply.isPresent() ? reply.get() : race.next(), failures);
                if (response != null) return response;
                running--;
            }
            return null;
        }
    }

    /** The end of a request to one server. Exactly one component is set. */
    private record Reply(
            @Nullable Response response, @Nullable KelpException failure) {
        void close() {
            if (response != null) response.close();
        }
    }

    private Reply attempt(Read read, Location server, Duration limit) {
        long startNanos = options.ticker().nanos();
        try {
            Response response = tryServer(read, server, limit);
            if (response.isOk()) delay.record(options.ticker().since(startNanos));
            return new Reply(response, null);
        } catch (KelpException e) {
            return new Reply(null, e);
        }
    }

    /** Returns the response if it has the file. Otherwise closes it, and adds any error to {@code failures}. */
    private static @Nullable Response accept(Reply reply, List<KelpException> failures) throws KelpException {
        Response response = reply.response;
        if (response == null) failures.add(Objects.requireNonNull(reply.failure));
        else if (response.isOk()) return response;
        else if (response.status() == RANGE_NOT_SATISFIABLE) throw response.toException();
        else if (response.status() == NOT_FOUND) response.close();
        else failures.add(response.toException());
        return null;
    }

    private Response tryServer(Read read, Location server, Duration limit) throws KelpException {
        String token = tokens.toRead(read.id, read.time);
        Response response = send(read, server, token, limit);
        if (response.status() != UNAUTHORIZED) return response;
        Optional<String> other;
        try {
            other = tokens.toReadAfter(token, read.id, read.time);
        } catch (KelpException e) {
            response.close();
            throw e;
        }
        if (other.isEmpty()) return response;
        response.close();
        return send(read, server, other.get(), limit);
    }

    private Response send(Read read, Location server, String token, Duration limit) throws KelpException {
        String target = options.behavior().readDeleted() ? read.id + "?readDeleted=true" : read.id.toString();
        HttpRequest.Builder request =
                volumes.request(server, read.expected.addTo(target), token).timeout(limit);
        read.range.ifPresent(bytes -> request.header("Range", "bytes=" + bytes.header()));
        try {
            boolean large = read.range
                    .filter(range -> range.hasAtLeast(BlockingReads.MIN_BYTES))
                    .isPresent();
            Response response = volumes.send(
                    request.method(read.method, HttpRequest.BodyPublishers.noBody())
                            .build(),
                    large,
                    new BodyTimeout(stallTimeout(read), () -> unresponsive.add(server.url())));
            unresponsive.remove(server.url());
            return response;
        } catch (KelpException e) {
            if (e.getCause() instanceof HttpTimeoutException) unresponsive.add(server.url());
            throw e;
        }
    }

    private Duration stallTimeout(Read read) {
        return read.detectsStalls ? Duration.ofNanos(delay.current().toNanos() * STALL_FACTOR) : TimeLimit.IDLE_TIMEOUT;
    }
}
