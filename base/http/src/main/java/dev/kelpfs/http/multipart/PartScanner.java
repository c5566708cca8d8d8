package dev.kelpfs.http.multipart;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Finds parts in a sliding window over a multipart body. Call {@link #nextPart}, then repeatedly call
 * {@link #available} and consume that many bytes from the window, until it returns 0. Not thread-safe.
 */
final class PartScanner {
    /** Reads more of the body. */
    interface Refill {
        /**
         * Discards the window's consumed bytes and appends new ones after its limit.
         *
         * @return false at the end of the body
         */
        boolean more(ByteBuffer window) throws IOException;
    }

    private enum State {
        PREAMBLE,
        DATA,
        AFTER_DELIMITER,
        END
    }

    private final Delimiter delimiter;
    private final MultipartLimits limits;
    private final ByteBuffer window;
    private final Refill refill;
    private State state = State.PREAMBLE;
    private int parts;
    /** True at the start of the body or of a part, where a delimiter needs no leading CRLF. */
    private boolean atStart = true;
    /** Window index up to which the bytes are known to be part content rather than the start of a delimiter. */
    private int safeUntil;

    PartScanner(Boundary boundary, MultipartLimits limits, ByteBuffer window, Refill refill) {
        this.delimiter = new Delimiter(boundary);
        this.limits = limits;
        this.window = window;
        this.refill = refill;
        this.safeUntil = window.position();
    }

    ByteBuffer window() {
        return window;
    }

    /** Advances to the next part, skipping the rest of the current part. Returns empty if there are no more parts. */
    Optional<PartHeaders> nextPart() throws IOException {
        if (state == State.PREAMBLE || state == State.DATA) {
            for (int bytes = available(); bytes > 0; bytes = available()) window.position(window.position() + bytes);
        }
        if (state == State.END) return Optional.empty();
        if (readDelimiterEnd()) {
            state = State.END;
            return Optional.empty();
        }
        if (++parts > limits.maxParts()) throw new MultipartException("more than " + limits.maxParts() + " parts");
        PartHeaders headers = headers();
        state = State.DATA;
        atStart = true;
        safeUntil = window.position();
        return Optional.of(headers);
    }

    /**
     * Returns the number of data bytes of the current part available at the window's position, or 0 at the end of the
     * part.
     *
     * @throws MultipartException if the body ends within the part
     */
    int available() throws IOException {
        while (state == State.PREAMBLE || state == State.DATA) {
            int at = window.position();
            if (at < safeUntil) return safeUntil - at;
            if (atStart && delimiter.matchesAtStart(window, at, window.limit())) {
                if (window.limit() - at <= delimiter.lengthAtStart()) {
                    fill();
                    continue;
                }
                atStart = false;
                if (endsBoundary(window.get(at + delimiter.lengthAtStart()))) {
                    passDelimiter(at + delimiter.lengthAtStart());
                    return 0;
                }
            }
            atStart = false;
            findDelimiter(at);
        }
        return 0;
    }

    private void findDelimiter(int at) throws IOException {
        int hit = delimiter.find(window, at, window.limit());
        if (hit < 0) {
            safeUntil = delimiter.possibleStart(window, at, window.limit());
            if (safeUntil == at) fill();
            return;
        }
        int delimiterEnd = hit + delimiter.length();
        if (delimiterEnd == window.limit()) {
            // The next byte is needed to decide whether the boundary ends here.
            safeUntil = hit;
            if (hit == at) fill();
        } else if (!endsBoundary(window.get(delimiterEnd))) {
            safeUntil = delimiterEnd;
        } else if (hit == at) {
            passDelimiter(delimiterEnd);
        } else {
            safeUntil = hit;
        }
    }

    private void passDelimiter(int delimiterEnd) {
        window.position(delimiterEnd);
        state = State.AFTER_DELIMITER;
    }

    private static boolean endsBoundary(byte next) {
        return next == '\r' || next == '\n' || next == ' ' || next == '\t' || next == '-';
    }

    /**
     * Reads the rest of a delimiter line.
     *
     * @return whether it was the closing delimiter
     */
    private boolean readDelimiterEnd() throws IOException {
        byte first = next();
        if (first == '-' && next() == '-') return true;
        while (first == ' ' || first == '\t') first = next();
        if (first == '\r') first = next();
        if (first != '\n') throw new MultipartException("a multipart boundary must be followed by a line break or --");
        return false;
    }

    private PartHeaders headers() throws IOException {
        Map<String, String> fields = new HashMap<>();
        int remainingBytes = limits.maxHeaderBytes();
        String name = "";
        while (true) {
            String line = line(remainingBytes);
            if (line.isEmpty()) return new PartHeaders(fields);
            remainingBytes -= line.length() + 1;
            if (line.charAt(0) == ' ' || line.charAt(0) == '\t') {
                String folded = fields.get(name);
                if (folded != null) fields.put(name, folded + " " + line.strip());
                continue;
            }
            int colon = line.indexOf(':');
            if (colon <= 0) throw new MultipartException("part header has no colon: \"" + line + "\"");
            name = line.substring(0, colon).strip().toLowerCase(Locale.ROOT);
            fields.putIfAbsent(name, line.substring(colon + 1).strip());
        }
    }

    /** Reads one line without its terminator, one char per byte. */
    private String line(int maxBytes) throws IOException {
        int length = 0;
        while (true) {
            int at = window.position() + length;
            if (length > maxBytes) {
                throw new MultipartException("part headers exceed " + limits.maxHeaderBytes() + " bytes");
            }
            if (at == window.limit()) {
                fill();
            } else if (window.get(at) == '\n') {
                byte[] bytes = new byte[length];
                window.get(bytes);
                window.get();
                int end = length > 0 && bytes[length - 1] == '\r' ? length - 1 : length;
                return new String(bytes, 0, end, StandardCharsets.ISO_8859_1);
            } else {
                length++;
            }
        }
    }

    private byte next() throws IOException {
        while (!window.hasRemaining()) fill();
        return window.get();
    }

    private void fill() throws IOException {
        int before = window.position();
        boolean more = refill.more(window);
        safeUntil -= before - window.position();
        if (!more) {
            throw new MultipartException(
                    state == State.PREAMBLE
                            ? "the body has no parts: multipart boundary not found"
                            : "the body ends in the middle of a part (unexpected EOF)");
        }
    }
}
