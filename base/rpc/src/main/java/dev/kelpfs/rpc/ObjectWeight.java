package dev.kelpfs.rpc;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.WireFormat;
import org.jspecify.annotations.Nullable;

/**
 * Estimates how much memory a message takes as objects, while its bytes are read: an empty part of a list has two bytes on the way, and a
 * hundred in memory. What is no valid message is left to the parser. For one thread.
 *
 * <p>Source: https://protobuf.dev/programming-guides/encoding/.
 */
final class ObjectWeight {
    private static final int MESSAGE_BYTES = 40;
    private static final int FIELD_BYTES = 8;
    private static final int TEXT_BYTES = 48;
    private static final int NUMBER_BYTES = 8;
    /** What the message type does not have is kept in objects of its own. */
    private static final int UNKNOWN_BYTES = 128;
    /** The parser refuses deeper messages. */
    private static final int DEEPEST = 101;
    private static final int NUMBER_BITS = 64;

    /** What the next number is. */
    private enum Next { TAG, LENGTH, VALUE }

    private final Descriptor[] types = new Descriptor[DEEPEST];
    /** Where the message at each depth ends. */
    private final long[] ends = new long[DEEPEST];
    private int depth;
    private long position;
    private long skipped;
    private Next next = Next.TAG;
    private @Nullable FieldDescriptor field;
    private long number;
    private int bits;
    private long weight;

    ObjectWeight(Descriptor type) {
        types[0] = type;
        ends[0] = Long.MAX_VALUE;
        weight = of(type);
    }

    private static long of(Descriptor type) {
        return MESSAGE_BYTES + (long) FIELD_BYTES * type.getFields().size();
    }

    /** Of everything that was read until now, in bytes. */
    long bytes() {
        return weight;
    }

    void read(byte[] bytes, int from, int count) {
        int end = from + count;
        for (int at = from; at < end; ) {
            if (skipped > 0) {
                int now = (int) Math.min(skipped, end - at);
                skipped -= now;
                position += now;
                at += now;
            } else {
                byte part = bytes[at++];
                position++;
                if (bits < NUMBER_BITS) number |= (part & 0x7fL) << bits;
                bits += 7;
                if (part < 0) continue;
                take(number);
                number = 0;
                bits = 0;
            }
            if (skipped == 0 && next == Next.TAG) endMessages();
        }
    }

    private void endMessages() {
        while (depth > 0 && position >= ends[depth]) depth--;
    }

    private void take(long value) {
        switch (next) {
            case TAG -> begin((int) value);
            case LENGTH -> {
                next = Next.TAG;
                // The parser ignores the upper half, too, and refuses what is negative.
                content(Math.max(0, (int) value));
            }
            case VALUE -> next = Next.TAG;
        }
    }

    private void begin(int tag) {
        FieldDescriptor known = types[depth].findFieldByNumber(WireFormat.getTagFieldNumber(tag));
        int form = WireFormat.getTagWireType(tag);
        field = known != null && hasForm(known, form) ? known : null;
        weight += field == null ? UNKNOWN_BYTES : NUMBER_BYTES;
        switch (form) {
            case WireFormat.WIRETYPE_VARINT -> next = Next.VALUE;
            case WireFormat.WIRETYPE_FIXED64 -> skipped = Long.BYTES;
            case WireFormat.WIRETYPE_FIXED32 -> skipped = Integer.BYTES;
            case WireFormat.WIRETYPE_LENGTH_DELIMITED -> next = Next.LENGTH;
            default -> { }
        }
    }

    /** Whether the parser takes it for this field; it keeps others as unknown ones. */
    private static boolean hasForm(FieldDescriptor field, int form) {
        return form == field.getLiteType().getWireType() || (field.isPackable() && form == WireFormat.WIRETYPE_LENGTH_DELIMITED);
    }

    private void content(long length) {
        if (field != null && field.getJavaType() == JavaType.MESSAGE && depth + 1 < DEEPEST) {
            depth++;
            types[depth] = field.getMessageType();
            ends[depth] = position + length;
            weight += of(types[depth]);
            return;
        }
        boolean isText = field == null || field.getJavaType() == JavaType.STRING || field.getJavaType() == JavaType.BYTE_STRING;
        // Numbers of a list stand one after the other; the smallest have one byte.
        weight += isText ? TEXT_BYTES + length : NUMBER_BYTES * length;
        skipped = length;
    }
}
