package dev.kelpfs.s3;

import dev.kelpfs.http.BodyInputStream;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.multipart.Boundary;
import dev.kelpfs.http.multipart.MultipartException;
import dev.kelpfs.http.multipart.MultipartLimits;
import dev.kelpfs.http.multipart.MultipartReader;
import dev.kelpfs.http.multipart.PartHeaders;
import dev.kelpfs.s3.protocol.S3Error;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The fields of an upload form that precede the file. As in S3, anything after the file is ignored.
 *
 * @param values the fields by lowercase name, with one character per byte
 * @param fileName the file name sent by the browser, without directories; empty if there is none
 * @param content the file's content
 */
record FormFields(Map<String, String> values, String fileName, InputStream content) {
    private static final int MAX_FIELD_BYTES = 1 << 20;
    private static final String FILE = "file";

    static FormFields read(Request request) throws IOException {
        MultipartReader parts;
        try {
            parts = new MultipartReader(
                    request.body(),
                    Boundary.ofContentType(request.header("content-type").orElse("")),
                    MultipartLimits.defaults());
        } catch (MultipartException e) {
            throw S3Error.MALFORMED_POST_REQUEST.failure(
                    "The body of your POST request is not well-formed multipart/form-data. " + e.getMessage());
        }
        Map<String, String> values = new LinkedHashMap<>();
        int bytes = 0;
        for (Optional<PartHeaders> part = parts.nextPart(); part.isPresent(); part = parts.nextPart()) {
            String name = part.get().name().orElse("").toLowerCase(Locale.ROOT);
            InputStream content = new BodyInputStream(parts);
            if (name.equals(FILE))
                return new FormFields(values, part.get().fileName().orElse(""), content);
            byte[] value = content.readNBytes(MAX_FIELD_BYTES - bytes + 1);
            bytes += value.length;
            if (bytes > MAX_FIELD_BYTES)
                throw S3Error.INVALID_REQUEST.failure("the form fields before the file exceed 1 MiB");
            values.putIfAbsent(name, new String(value, StandardCharsets.ISO_8859_1));
        }
        throw S3Error.INVALID_ARGUMENT.failure("POST requires exactly one file upload per request.");
    }

    /** Returns a field undecoded, with one character per byte, or an empty string if it is missing. */
    String raw(String name) {
        return values.getOrDefault(name, "");
    }

    /** Returns a field decoded as UTF-8, or an empty string if it is missing. */
    String text(String name) {
        return new String(raw(name).getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    Set<String> names() {
        return values.keySet();
    }
}
