package dev.kelpfs.http.multipart;

import dev.kelpfs.http.HttpException;
import java.util.Optional;
import java.util.Set;

/**
 * Rejects forms whose content would be silently dropped: a second file where only one is expected, and fields that only
 * take effect as URL parameters ({@code curl -F file=@a -F ttl=1d}). Other fields are allowed, because HTML forms often
 * submit extra fields along with a file. Stateless.
 */
public final class FileFormRules {
    private static final Set<String> PARAMETERS =
            Set.of("collection", "dataCenter", "fsync", "maxMB", "op", "replication", "saveInside", "ttl");

    /** Lower-case prefix of the request headers that are stored with a file. */
    private static final String METADATA = "seaweed-";

    private static final String LANGUAGE = "content-language";

    private FileFormRules() {}

    /**
     * Rejects user metadata in the headers of a form part, because it would not be stored.
     *
     * @throws HttpException 400 if the part has such a header
     */
    public static void requireNoMetadata(PartHeaders part) {
        for (String name : part.names()) {
            if (!name.startsWith(METADATA) && !name.equals(LANGUAGE)) continue;
            throw new HttpException(
                    400,
                    name + " has no effect as a form part header; send it as a request header (curl -H);"
                            + " nothing was stored");
        }
    }

    /**
     * Validates a part other than the file.
     *
     * @throws MultipartException if it is an upload parameter, which is only read from the URL
     */
    public static void requireOtherField(PartHeaders part) throws MultipartException {
        Optional<String> name = part.name().filter(PARAMETERS::contains);
        if (name.isEmpty()) return;
        throw new MultipartException("form field " + name.get() + " only takes effect as a URL parameter (?"
                + name.get() + "=...); nothing was stored");
    }

    /**
     * Validates a part that follows the file in a single-file form.
     *
     * @throws MultipartException if it is another file or an upload parameter
     */
    public static void requireNoFile(PartHeaders part) throws MultipartException {
        requireOtherField(part);
        if (part.fileName().isEmpty()) return;
        throw new MultipartException(
                "the form contains multiple files, but a file id holds only one; nothing was stored;"
                        + " upload each file to a separate id");
    }
}
