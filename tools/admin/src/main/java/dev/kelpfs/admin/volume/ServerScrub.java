package dev.kelpfs.admin.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.volume.ScrubVolumeResponse;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of a scrub on one server.
 *
 * @param volumes number of volumes scrubbed
 * @param files number of file records in those volumes, live or deleted
 * @param broken ids of the corrupt volumes
 * @param details descriptions of the corruption
 * @param error why the scrub did not finish; empty on success
 */
public record ServerScrub(
        String server, long volumes, long files, List<Long> broken, List<String> details, String error) {
    public ServerScrub {
        broken = List.copyOf(broken);
        details = List.copyOf(details);
    }

    static ServerScrub of(ServerAddress server, ScrubVolumeResponse response) {
        return new ServerScrub(
                server.toString(),
                response.getTotalVolumes(),
                response.getTotalFiles(),
                response.getBrokenVolumeIdsList().stream()
                        .map(Integer::toUnsignedLong)
                        .toList(),
                response.getDetailsList(),
                "");
    }

    static ServerScrub failed(ServerAddress server, String error) {
        return new ServerScrub(server.toString(), 0, 0, List.of(), List.of(), error);
    }

    /** Summarizes the result in one line. */
    public String summary() {
        return server + ": "
                + (error.isEmpty()
                        ? volumes + " volumes with " + files + " files, " + broken.size() + " broken"
                        : "not scrubbed");
    }

    /**
     * Checks the results of a scrub.
     *
     * @throws CommandException if a volume is corrupt or a server did not finish
     */
    public static void requireClean(List<ServerScrub> scrubs) throws CommandException {
        CommandException.throwIfAny(
                scrubs.stream().flatMap(ServerScrub::problems).toList());
    }

    /** Summarizes the results of several servers in one line. */
    public static String total(List<ServerScrub> scrubs) {
        return "total: " + scrubs.size() + " servers, "
                + scrubs.stream().mapToLong(ServerScrub::volumes).sum() + " volumes with "
                + scrubs.stream().mapToLong(ServerScrub::files).sum() + " files, "
                + scrubs.stream().mapToLong(scrub -> scrub.broken().size()).sum() + " broken";
    }

    /** Returns an error message for the failed scrub or for each corrupt volume. */
    Stream<String> problems() {
        if (!error.isEmpty()) return Stream.of(error);
        return broken.stream().map(id -> "broken: volume " + id + " on " + server);
    }
}
