package dev.kelpfs.rpc;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.WireFormat;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the heap footprint of a protobuf message as its bytes are read. The wire size is a poor guide: an empty
 * list element takes two bytes on the wire but about a hundred in memory. Invalid input is left for the parser to
 * reject. Not thread-safe.
 *
 * <p>Source: https://protobuf.dev/programming-guides/encoding/.
 */
final class HeapSizeEstimator {
    private static final int MESSAGE_BYTES = 40;
    private static final int FIELD_BYTES = 8;
    private static final int TEXT_BYTES = 48;
    private static final int NUMBER_BYTES = 8;
    /** Estimated heap bytes per unknown field, which protobuf stores in separate objects. */
    private static final int UNKNOWN_BYTES = 128;
    /** Maximum nesting depth; the parser rejects deeper messages. */
    private static final int MAX_DEPTH = 101;

    private static final int NUMBER_BITS = 64;

    /** The meaning of the next varint. */
    private enum Next {
        TAG,
        LENGTH,
        VALUE
    }

    private final Descriptor[] types = new Descriptor[MAX_DEPTH];
    /** End offset of the message at each depth. */
    private final long[] ends = new long[MAX_DEPTH];

    private int depth;
    private long position;
    private long bytesToSkip;
    private Next next = Next.TAG;
    private @Nullable FieldDescriptor field;
    private long number;
    private int bits;
    private long estimatedBytes;

    HeapSizeEstimator(Descriptor type) {
        types[0] = type;
        ends[0] = Long.MAX_VALUE;
        estimatedBytes = of(type);
    }

    private static long of(Descriptor type) {
        return MESSAGE_BYTES + (long) FIELD_BYTES * type.getFields().size();
    }

    /** Returns the estimated footprint of everything read so far, in bytes. */
    long bytes() {
        return estimatedBytes;
    }

    void read(byte[] bytes, int from, int count) {
        int end = from + count;
        for (int at = from; at < end; ) {
            if (bytesToSkip > 0) {
                int skipCount = (int) Math.min(bytesToSkip, end - at);
                bytesToSkip -= skipCount;
                position += skipCount;
                at += skipCount;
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
            if (bytesToSkip == 0 && next == Next.TAG) endMessages();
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
                // Like the protobuf parser, ignore the upper 32 bits. Negative lengths are left for the parser to
                // reject.
                content(Math.max(0, (int) value));
            }
            case VALUE -> next = Next.TAG;
        }
    }

    private void begin(int tag) {
        FieldDescriptor descriptor = types[depth].findFieldByNumber(WireFormat.getTagFieldNumber(tag));
        int wireType = WireFormat.getTagWireType(tag);
        field = descriptor != null && acceptsWireType(descriptor, wireType) ? descriptor : null;
        estimatedBytes += field == null ? UNKNOWN_BYTES : NUMBER_BYTES;
        switch (wireType) {
            case WireFormat.WIRETYPE_VARINT -> next = Next.VALUE;
            case WireFormat.WIRETYPE_FIXED64 -> bytesToSkip = Long.BYTES;
            case WireFormat.WIRETYPE_FIXED32 -> bytesToSkip = Integer.BYTES;
            case WireFormat.WIRETYPE_LENGTH_DELIMITED -> next = Next.LENGTH;
            default -> {}
        }
    }

    /** Returns whether the parser accepts this wire type for the field; otherwise it is kept as an unknown field. */
    private static boolean acceptsWireType(FieldDescriptor field, int wireType) {
        return wireType == field.getLiteType().getWireType()
                || (field.isPackable() && wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED);
    }

    private void content(long length) {
        if (field != null && field.getJavaType() == JavaType.MESSAGE && depth + 1 < MAX_DEPTH) {
            depth++;
            types[depth] = field.getMessageType();
            ends[depth] = position + length;
            estimatedBytes += of(types[depth]);
            return;
        }
        boolean isText =
                field == null || field.getJavaType() == JavaType.STRING || field.getJavaType() == JavaType.BYTE_STRING;
        // In a packed field each number takes at least one byte, so the length is an upper bound on the element count.
        estimatedBytes += isText ? TEXT_BYTES + length : NUMBER_BYTES * length;
        bytesToSkip = length;
    }
}
