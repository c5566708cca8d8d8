package dev.kelpfs.consensus.state;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a SeaweedFS master's log. Each entry consists of its length as 8 space-padded hex digits, a newline, and a
 * message with the command name (field 3) and argument (field 4). Source: docs/protocol/master.md, SeaweedFS master
 * state.
 */
final class SeaweedLog {
    private static final int LENGTH_DIGITS = 8;
    private static final String STATE_COMMAND = "MaxVolumeId";
    private static final int NAME_TAG = 3 << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    private static final int ARGUMENT_TAG = 4 << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;

    private SeaweedLog() {}

    /** Returns the JSON states recorded in the log, in order, up to the first corrupt or truncated entry. */
    static List<byte[]> states(ByteBuffer log) {
        List<byte[]> states = new ArrayList<>();
        while (log.remaining() > LENGTH_DIGITS) {
            byte[] digits = new byte[LENGTH_DIGITS];
            log.get(digits);
            try {
                int length = Integer.parseInt(new String(digits, StandardCharsets.US_ASCII).strip(), 16);
                if (log.get() != '\n' || length < 0 || length > log.remaining()) return states;
                addState(log.slice(log.position(), length), states);
                log.position(log.position() + length);
            } catch (IOException | NumberFormatException e) {
                return states;
            }
        }
        return states;
    }

    private static void addState(ByteBuffer entry, List<byte[]> states) throws IOException {
        CodedInputStream fields = CodedInputStream.newInstance(entry);
        String name = "";
        ByteString argument = ByteString.EMPTY;
        for (int tag = fields.readTag(); tag != 0; tag = fields.readTag()) {
            switch (tag) {
                case NAME_TAG -> name = fields.readString();
                case ARGUMENT_TAG -> argument = fields.readBytes();
                default -> fields.skipField(tag);
            }
        }
        if (name.equals(STATE_COMMAND)) states.add(argument.toByteArray());
    }
}
