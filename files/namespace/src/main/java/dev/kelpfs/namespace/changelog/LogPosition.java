package dev.kelpfs.namespace.changelog;

import com.google.protobuf.ByteString;
import java.util.HexFormat;

/**
 * A position in another filer's change log, as stored by its follower.
 *
 * @param nanos an event timestamp, or 0 for the beginning
 * @param start the id of the log epoch that the timestamp belongs to, or 0 if unknown. Needed because timestamps can go
 *     backwards after a power loss
 */
public record LogPosition(long nanos, long start) {
    public static final LogPosition BEGINNING = new LogPosition(0, 0);

    /** Encodes the position as the decimal timestamp, a space, and the hexadecimal epoch id. */
    public ByteString encode() {
        return ByteString.copyFromUtf8(nanos + " " + HexFormat.of().toHexDigits(start));
    }

    /** Decodes a position. The epoch id is optional because older releases did not store it. */
    public static LogPosition decode(ByteString bytes) {
        String[] parts = bytes.toStringUtf8().split(" ");
        return new LogPosition(
                Long.parseLong(parts[0]), parts.length == 1 ? 0 : HexFormat.fromHexDigitsToLong(parts[1]));
    }

    /** Returns whether this position should replace an earlier one from the same log. */
    public boolean supersedes(LogPosition earlier) {
        return start != earlier.start || nanos > earlier.nanos;
    }
}
