package dev.kelpfs.volume.file;

import dev.kelpfs.content.BooleanParameter;
import dev.kelpfs.content.upload.MediaTypeRule;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.KnownParameters;
import java.time.Instant;
import java.util.List;

/**
 * The query parameters of an upload that affect the record.
 *
 * @param modifiedEpochSeconds {@code ts}, or the moment of the upload
 * @param hasTime whether the client named the time
 * @param ttl none when the parameter is missing; the record then takes over the volume's
 * @param manifest {@code cm}: the data names the chunks of a larger file
 * @param fsync the answer waits until the data is on the disk
 * @param replicate another server forwards what it was sent; nothing is passed on or changed
 */
record UploadQuery(long modifiedEpochSeconds, boolean hasTime, Ttl ttl, boolean manifest, boolean fsync, boolean replicate) {
    /** All parameters that an upload may have. */
    static final KnownParameters PARAMETERS = KnownParameters.of(List.of("cm", "collection", "fsync", "replication", "ts", "ttl", "type"));

    private static final long LOW_40_BITS = (1L << 40) - 1;

    /** Source of query parameters; returns an empty string for missing ones. */
    @FunctionalInterface
    interface Parameters {
        String first(String name);
    }

    /** An upload without parameters. */
    static UploadQuery plain(Instant now) {
        return new UploadQuery(now.getEpochSecond(), false, Ttl.NONE, false, false, false);
    }

    /**
     * Reads the parameters.
     *
     * @throws HttpException 400 if a value cannot be read. (SeaweedFS takes it for a missing one, so that a file with a
     *     misspelt time to live is kept for ever; what its servers pass on is taken so.)
     */
    static UploadQuery of(Parameters parameters, Instant now) {
        boolean replicate = parameters.first("type").equals("replicate");
        long modified = modified(parameters.first("ts"), replicate);
        return new UploadQuery(
                modified > 0 ? modified : now.getEpochSecond(), modified > 0, ttl(parameters.first("ttl"), replicate),
                flag("cm", parameters.first("cm"), replicate), flag("fsync", parameters.first("fsync"), replicate), replicate);
    }

    /** The rule for which media type is stored with the file. */
    MediaTypeRule typeRule() {
        if (replicate) return MediaTypeRule.AS_SENT;
        return manifest ? MediaTypeRule.OF_MANIFEST : MediaTypeRule.GUESSED;
    }

    /** 0 for none. */
    private static long modified(String text, boolean replicate) {
        if (text.isEmpty()) return 0;
        try {
            long seconds = Long.parseLong(text);
            if (seconds > 0 && seconds <= LOW_40_BITS) return seconds;
            if (replicate) return Math.max(0, seconds) & LOW_40_BITS;
        } catch (NumberFormatException noTime) {
            if (replicate) return 0;
        }
        throw new HttpException(400, "ts must be a modification time in seconds since the epoch (at least 1), got \"" + text + "\"; nothing was stored");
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
        } catch (IllegalArgumentException unreadable) {
            if (replicate) return Ttl.NONE;
            throw new HttpException(400, unreadable.getMessage() + "; nothing was stored");
        }
    }
}
