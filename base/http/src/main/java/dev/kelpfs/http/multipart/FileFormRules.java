package dev.kelpfs.http.multipart;

import dev.kelpfs.http.HttpException;
import java.util.Optional;
import java.util.Set;

/**
 * Refuses forms that bring more than is stored: a second file where one is expected, and fields that have an effect only as parameters of
 * the URL ({@code curl -F file=@a -F ttl=1d}). Other fields are allowed; web pages send some beside their files. Pure.
 */
public final class FileFormRules {
    private static final Set<String> PARAMETERS = Set.of(
            "collection", "dataCenter", "fsync", "maxMB", "op", "replication", "saveInside", "ttl");

    /** Of headers that are kept with a file, if they are headers of the request; in lower case. */
    private static final String METADATA = "seaweed-";
    private static final String LANGUAGE = "content-language";

    private FileFormRules() {}

    /** @throws HttpException 400 if the headers of a part have metadata for the file, which would be lost */
    public static void requireNoMetadata(PartHeaders part) {
        for (String name : part.names()) {
            if (!name.startsWith(METADATA) && !name.equals(LANGUAGE)) continue;
            throw new HttpException(400, name + " has no effect as a form part header; send it as a request header (curl -H);" + " nothing was stored");
        }
    }

    /**
     * Checks a part that is not the file.
     *
     * @throws MultipartException if it is an upload parameter, which is read from the URL only
     */
    public static void requireOtherField(PartHeaders part) throws MultipartException {
        Optional<String> name = part.name().filter(PARAMETERS::contains);
        if (name.isEmpty()) return;
        throw new MultipartException("form field " + name.get() + " only takes effect as a URL parameter (?" + name.get() + "=...); nothing was stored");
    }

    /**
     * Checks a part that follows the file of a form for one file.
     *
     * @throws MultipartException if it is a file too, or an upload parameter
     */
    public static void requireNoFile(PartHeaders part) throws MultipartException {
        requireOtherField(part);
        if (part.fileName().isEmpty()) return;
        throw new MultipartException("the form contains multiple files, but a file id holds only one; nothing was stored;" + " upload each file to a separate id");
    }
}
