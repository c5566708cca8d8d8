package dev.kelpfs.admin;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.wire.filer.Entry;
import java.time.Instant;
import java.util.zip.CRC32C;

/**
 * A cluster event or an audited user action. The filer stores each event as a file under {@link #DIRECTORY}, which is
 * excluded from replication and backups.
 *
 * @param who the user; empty for system events
 * @param from the user's address
 * @param result {@code done}, or the failure reason; empty for system events
 */
public record Event(Instant time, String who, String from, String what, String result) {
    /** The result of a successful change. */
    public static final String DONE = "done";

    public static final EntryPath DIRECTORY = EntryPath.parse("/topics/.system/kelp/events");
    private static final int FILE_MODE = 0600;

    /** Creates a system event. */
    public static Event of(Instant time, String what) {
        return new Event(time, "", "", what, "");
    }

    /** Returns the event as a JSON object. */
    public String json() {
        return JsonObject.of(json -> json.put("time", time.toString())
                .put("who", who)
                .put("from", from)
                .put("what", what)
                .put("result", result));
    }

    /**
     * Returns the file entry that stores this event. The name is derived from the content, so an event reported by two
     * processes is stored only once.
     */
    public Entry file() {
        ByteString text = ByteString.copyFromUtf8(json());
        CRC32C sum = new CRC32C();
        sum.update(text.toByteArray());
        return NewEntries.inline(text, FILE_MODE, time)
                .setName(String.format("%s-%08x", nameAt(time), sum.getValue()))
                .build();
    }

    /**
     * Returns the file name prefix for events at the given time. Prefixes sort in reverse chronological order, so
     * listings return the newest event first.
     */
    public static String nameAt(Instant time) {
        return String.format("%016x", Long.MAX_VALUE - time.toEpochMilli());
    }
}
