package dev.kelpfs.volume.file;

import dev.kelpfs.content.BooleanParameter;
import dev.kelpfs.content.upload.UploadParser.MediaTypeRule;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.KnownParameters;
import java.time.Instant;
import java.util.List;

/**
 * The upload query parameters that affect the record.
 *
 * @param modifiedEpochSeconds {@code ts}, or the upload time
 * @param hasTime whether the client specified the time
 * @param ttl none if the parameter is absent, in which case the record inherits the volume's TTL
 * @param manifest {@code cm}: the data is a manifest listing the chunks of a larger file
 * @param fsync whether the response waits until the data is on disk
 * @param replicate whether this is a replica write from another server, which is neither forwarded nor modified
 */
record UploadQuery(
        long modifiedEpochSeconds, boolean hasTime, Ttl ttl, boolean manifest, boolean fsync, boolean replicate) {
    /** All supported upload parameters. */
    static final KnownParameters PARAMETERS =
            KnownParameters.of(List.of("cm", "collection", "fsync", "replication", "ts", "ttl", "type"));

    private static final long LOW_40_BITS = (1L << 40) - 1;

    /** Source of query parameters; returns an empty string for missing ones. */
    @FunctionalInterface
    interface Parameters {
        String first(String name);
    }

    /** Returns the query of an upload without parameters. */
    static UploadQuery plain(Instant now) {
        return new UploadQuery(now.getEpochSecond(), false, Ttl.NONE, false, false, false);
    }

    /**
     * Parses the parameters.
     *
     * @throws HttpException 400 if a value is malformed. (SeaweedFS treats it as absent, so a file with a mistyped TTL
     *     never expires. Replica writes keep that lenient behavior.)
     */
    static UploadQuery of(Parameters parameters, Instant now) {
        boolean replicate = parameters.first("type").equals("replicate");
        long modified = modified(parameters.first("ts"), replicate);
        return new UploadQuery(
                modified > 0 ? modified : now.getEpochSecond(),
                modified > 0,
                ttl(parameters.first("ttl"), replicate),
                flag("cm", parameters.first("cm"), replicate),
                flag("fsync", parameters.first("fsync"), replicate),
                replicate);
    }

    /** Returns the rule that selects the media type to store with the file. */
    MediaTypeRule typeRule() {
        if (replicate) return MediaTypeRule.AS_SENT;
        return manifest ? MediaTypeRule.OF_MANIFEST : MediaTypeRule.GUESSED;
    }

    /** Parses the modification time; returns 0 if there is none. */
    private static long modified(String text, boolean replicate) {
        if (text.isEmpty()) return 0;
        try {
            long seconds = Long.parseLong(text);
            if (seconds > 0 && seconds <= LOW_40_BITS) return seconds;
            if (replicate) return Math.max(0, seconds) & LOW_40_BITS;
        } catch (NumberFormatException e) {
            if (replicate) return 0;
        }
        throw new HttpException(
                400,
                "ts must be a modification time in seconds since the epoch (at least 1), got \"" + text
                        + "\"; nothing was stored");
    }

    private static boolean flag(String name, String text, boolean replicate) {
        if (BooleanParameter.isTrue(text)) return true;
        if (text.isEmpty() || replicate || BooleanParameter.isFalse(text)) return false;
        throw new HttpException(400, name + " must be true or false, got \"" + text + "\"; nothing was stored");
    }

    private static Ttl ttl(String text, boolean replicate) {
        if (text.isEmpty()) return Ttl.NONE;
        try {
            return Ttl.parse(text);
        } catch (IllegalArgumentException e) {
            if (replicate) return Ttl.NONE;
            throw new HttpException(400, e.getMessage() + "; nothing was stored");
        }
    }
}
