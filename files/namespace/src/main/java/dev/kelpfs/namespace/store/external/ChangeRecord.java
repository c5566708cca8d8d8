package dev.kelpfs.namespace.store.external;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.Row;
import dev.kelpfs.filerstore.RowChange;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * A write-ahead record for databases that cannot apply large batches atomically. It holds the latest change, which the
 * filer replays on startup. Replaying a completed change is harmless, because any later change would have replaced the
 * record.
 *
 * <pre>
 * directory     name     value
 * kelp.change   open     time u64 in ms, CRC-32C u32 of the content, length u32 of the content, its first bytes
 * kelp.change   part-N   further content; N has four digits. Alternate records use next-N instead
 *
 * content: for each change, a kind byte followed by its fields. Strings and values are prefixed with their length u32.
 * </pre>
 * Numbers are big-endian.
 */
final class ChangeRecord {
    /** A recorded change and the time it was recorded. */
    record Recorded(Instant time, List<RowChange> changes) {}

    private static final String CHANGES = "kelp.change";
    private static final String OPEN = "open";
    private static final int PART_BYTES = 512 << 10;
    private static final List<String> PARTS = List.of("part-", "next-");
    private static final int PUT = 1;
    private static final int DELETE = 2;
    private static final int CLEAR = 3;
    private static final int PUT_VALUE = 4;

    private final FilerStore database;
    private final String directory;
    /** Whether the database may contain a record. */
    private boolean mayExist = true;

    private int records;

    ChangeRecord(FilerStore database) {
        this(database, "");
    }

    /**
     * Creates a record for the pending rollback of a path-specific database.
     *
     * @param location the absolute path of that database's root directory
     */
    ChangeRecord(FilerStore database, String location) {
        this.database = database;
        this.directory = CHANGES + location;
    }

    /** Writes the record. Once this returns, the change is guaranteed to complete, even after a crash. */
    void write(List<RowChange> changes, Instant now) throws IOException {
        byte[] content = encode(changes);
        int first = Math.min(content.length, PART_BYTES);
        // Write one part per request, because databases limit the request size. Alternate the part names so that the
        // old record stays intact until the new one is complete: after a crash, it may still be needed to restore rows.
        String name = PARTS.get(records++ % PARTS.size());
        int parts = 0;
        for (int at = first; at < content.length; at += PART_BYTES) {
            byte[] part = Arrays.copyOfRange(content, at, Math.min(content.length, at + PART_BYTES));
            database.write(List.of(new RowChange.Put(directory, name + "%04d".formatted(parts++), part, 0)));
        }
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(value);
        out.writeLong(now.toEpochMilli());
        out.writeInt(checksum(content));
        out.writeInt(content.length);
        out.write(content, 0, first);
        mayExist = true;
        database.write(List.of(new RowChange.Put(directory, OPEN, value.toByteArray(), 0)));
    }

    /** Returns the most recently recorded change, if it may be incomplete. */
    Optional<Recorded> read() throws IOException {
        Optional<byte[]> value = database.find(directory, OPEN);
        if (value.isEmpty()) {
            mayExist = false;
            return Optional.empty();
        }
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(value.get()));
        Instant time = Instant.ofEpochMilli(in.readLong());
        int checksum = in.readInt();
        int length = in.readInt();
        byte[] first = in.readAllBytes();
        for (String parts : PARTS) {
            byte[] content = content(first, parts, length);
            if (content.length == length && checksum(content) == checksum)
                return Optional.of(new Recorded(time, decode(content)));
        }
        return Optional.empty();
    }

    private byte[] content(byte[] first, String parts, int length) throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        content.write(first);
        String last = parts;
        while (content.size() < length) {
            List<Row> next = database.list(directory, last, false, 1);
            if (next.isEmpty() || !next.getFirst().name().startsWith(parts)) break;
            content.write(next.getFirst().value());
            last = next.getFirst().name();
        }
        return content.toByteArray();
    }

    /**
     * Returns the row change that deletes the write-ahead record, or empty if there is no record. The caller includes
     * it in its next atomic write.
     */
    Optional<RowChange> removal() {
        return mayExist ? Optional.of(new RowChange.Delete(directory, OPEN)) : Optional.empty();
    }

    /** Keeps a deposed filer's record from arriving late, in which case the next startup would replay it over newer rows. */
    void fence() throws IOException {
        // An existing record is replaced or deleted by the next change anyway.
        if (!mayExist) database.write(List.of(new RowChange.Delete(directory, OPEN)));
    }

    /** Marks the write-ahead record as deleted from the database. */
    void removed() {
        mayExist = false;
    }

    private static int checksum(byte[] content) {
        CRC32C sum = new CRC32C();
        sum.update(content);
        return (int) sum.getValue();
    }

    private static byte[] encode(List<RowChange> changes) throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(content);
        for (RowChange change : changes) {
            switch (change) {
                case RowChange.Put put -> {
                    out.writeByte(PUT);
                    write(out, put.directory().getBytes(UTF_8));
                    write(out, put.name().getBytes(UTF_8));
                    write(out, put.value());
                    out.writeInt(put.secondsToLive());
                }
                case RowChange.Delete delete -> {
                    out.writeByte(DELETE);
                    write(out, delete.directory().getBytes(UTF_8));
                    write(out, delete.name().getBytes(UTF_8));
                }
                case RowChange.Clear clear -> {
                    out.writeByte(CLEAR);
                    write(out, clear.directory().getBytes(UTF_8));
                }
                case RowChange.PutValue put -> {
                    out.writeByte(PUT_VALUE);
                    write(out, put.key());
                    write(out, put.value());
                }
            }
        }
        return content.toByteArray();
    }

    private static void write(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static List<RowChange> decode(byte[] content) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(content));
        List<RowChange> changes = new ArrayList<>();
        while (in.available() > 0) {
            int kind = in.readByte();
            changes.add(
                    switch (kind) {
                        case PUT -> new RowChange.Put(text(in), text(in), bytes(in), in.readInt());
                        case DELETE -> new RowChange.Delete(text(in), text(in));
                        case CLEAR -> new RowChange.Clear(text(in));
                        case PUT_VALUE -> new RowChange.PutValue(bytes(in), bytes(in));
                        default ->
                            throw new IOException("the write-ahead record contains a step of kind " + kind
                                    + ", which this release does not support;"
                                    + " run the filer release that wrote the record to replay it");
                    });
        }
        return changes;
    }

    private static String text(DataInputStream in) throws IOException {
        return new String(bytes(in), UTF_8);
    }

    private static byte[] bytes(DataInputStream in) throws IOException {
        int length = in.readInt();
        byte[] bytes = in.readNBytes(length);
        if (bytes.length != length) throw new EOFException("the write-ahead record is truncated");
        return bytes;
    }
}
