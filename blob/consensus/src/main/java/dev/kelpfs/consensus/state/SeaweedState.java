package dev.kelpfs.consensus.state;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * State left by a SeaweedFS master in this master's directory. It is read once, while Kelp's own state is empty, and
 * never modified. SeaweedFS only takes a snapshot every few hundred volumes, so the newest ids are only in the log.
 *
 * <p>{@code snapshot/<term>_<index>.ss} holds 8 hex digits with the CRC-32 of everything after the newline, then JSON
 * whose {@code state} field is base64-encoded JSON. For {@code log}, see {@link SeaweedLog}. Source:
 * docs/protocol/master.md, SeaweedFS master state.
 *
 * @param clusterId the cluster id, or empty if it had none
 */
public record SeaweedState(String clusterId, long highestVolumeId) {
    private static final Logger LOG = LoggerFactory.getLogger(SeaweedState.class);
    private static final int CRC_DIGITS = 8;
    private static final String SUFFIX = ".ss";

    private record Name(long term, long index, String text) {
        static Optional<Name> parse(String text) {
            if (!text.endsWith(SUFFIX)) return Optional.empty();
            String[] numbers =
                    text.substring(0, text.length() - SUFFIX.length()).split("_");
            try {
                if (numbers.length != 2) return Optional.empty();
                return Optional.of(new Name(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]), text));
            } catch (NumberFormatException e) {
                return Optional.empty();
            }
        }
    }

    /** Lazy holder: the mapper is expensive to create and only needed when migrating from SeaweedFS. */
    private static final class Json {
        static final ObjectMapper MAPPER = new ObjectMapper();
    }

    /**
     * Reads the newest intact snapshot and the log.
     *
     * @param directory {@code <mdir>/m<port>}
     */
    public static Optional<SeaweedState> read(Disk disk, Path directory) throws IOException {
        Optional<SeaweedState> state = newestSnapshot(disk, directory.resolve("snapshot"));
        Path log = directory.resolve("log");
        if (!disk.exists(log)) return state;
        try (DiskFile content = disk.open(log, Disk.Open.READ)) {
            for (byte[] logged : SeaweedLog.states(LogFile.readAll(content, log))) {
                SeaweedState later = of(Json.MAPPER.readTree(logged));
                state = Optional.of(state.map(earlier -> earlier.with(later)).orElse(later));
            }
        } catch (JacksonException e) {
            LOG.warn("{} contains a command that is not valid JSON; ignoring the rest of the log", log, e);
        }
        return state;
    }

    /** Merges in a later state, keeping the first cluster id and the highest volume id. */
    private SeaweedState with(SeaweedState later) {
        return new SeaweedState(
                clusterId.isEmpty() ? later.clusterId : clusterId, Math.max(highestVolumeId, later.highestVolumeId));
    }

    private static SeaweedState of(JsonNode state) {
        return new SeaweedState(
                state.path("topologyId").asString(""), state.path("maxVolumeId").asLong(0));
    }

    private static Optional<SeaweedState> newestSnapshot(Disk disk, Path snapshots) throws IOException {
        if (!disk.isDirectory(snapshots)) return Optional.empty();
        List<Name> newestFirst = disk.list(snapshots).stream()
                .flatMap(name -> Name.parse(name).stream())
                .sorted(Comparator.comparingLong(Name::term)
                        .thenComparingLong(Name::index)
                        .reversed())
                .toList();
        for (Name name : newestFirst) {
            Path file = snapshots.resolve(name.text);
            try (DiskFile content = disk.open(file, Disk.Open.READ)) {
                Optional<SeaweedState> state = parse(LogFile.readAll(content, file));
                if (state.isPresent()) return state;
            }
            LOG.warn("{} is not a valid snapshot; trying an older one", file);
        }
        return Optional.empty();
    }

    private static Optional<SeaweedState> parse(ByteBuffer file) {
        byte[] bytes = new byte[file.remaining()];
        file.get(bytes);
        if (bytes.length <= CRC_DIGITS || bytes[CRC_DIGITS] != '\n') return Optional.empty();
        CRC32 crc = new CRC32();
        crc.update(bytes, CRC_DIGITS + 1, bytes.length - CRC_DIGITS - 1);
        String written = new String(bytes, 0, CRC_DIGITS, StandardCharsets.US_ASCII);
        if (!written.equalsIgnoreCase(String.format("%08x", crc.getValue()))) return Optional.empty();
        try {
            JsonNode state = Json.MAPPER
                    .readTree(bytes, CRC_DIGITS + 1, bytes.length - CRC_DIGITS - 1)
                    .path("state");
            if (state.isString())
                state = Json.MAPPER.readTree(Base64.getDecoder().decode(state.asString()));
            return Optional.of(of(state));
        } catch (JacksonException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
