package dev.kelpfs.http.multipart;

import dev.kelpfs.http.media.MediaType;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The headers of one part. */
public final class PartHeaders {
    private final Map<String, String> fields;

    /** Like {@link #of}, but does not copy the map, which must not be modified afterwards. */
    PartHeaders(Map<String, String> fields) {
        this.fields = fields;
    }

    /**
     * Creates part headers.
     *
     * @param fields the first value of each header, by lower-case name
     */
    public static PartHeaders of(Map<String, String> fields) {
        return new PartHeaders(Map.copyOf(fields));
    }

    /** Returns all header names in lower case. */
    public Set<String> names() {
        return Collections.unmodifiableSet(fields.keySet());
    }

    /** Returns the first value of a header; the name is case-insensitive. */
    public Optional<String> first(String name) {
        return field(name.toLowerCase(Locale.ROOT));
    }

    private Optional<String> field(String lowerCaseName) {
        return Optional.ofNullable(fields.get(lowerCaseName));
    }

    /** Returns the form field name. */
    public Optional<String> name() {
        return disposition().filter(type -> type.type().equals("form-data")).flatMap(type -> type.parameter("name"));
    }

    /**
     * Returns the last component of the client-supplied file name, supporting {@code filename*} and treating {@code \}
     * as {@code /}. Returns empty if the name is missing or that component is empty.
     */
    public Optional<String> fileName() {
        return disposition()
                .flatMap(type -> type.parameter("filename"))
                .map(PartHeaders::lastComponent)
                .filter(name -> !name.isEmpty());
    }

    public Optional<String> contentType() {
        return field("content-type").filter(text -> !text.isEmpty());
    }

    public Optional<String> contentEncoding() {
        return field("content-encoding").filter(text -> !text.isEmpty());
    }

    public Optional<String> contentMd5() {
        return field("content-md5").filter(text -> !text.isEmpty());
    }

    private Optional<MediaType> disposition() {
        Optional<String> text = field("content-disposition");
        if (text.isEmpty()) return Optional.empty();
        try {
            return Optional.of(MediaType.parse(text.get()));
        } catch (MediaType.MalformedException e) {
            // Treat a part with a malformed disposition as unnamed.
            return Optional.empty();
        }
    }

    private static String lastComponent(String path) {
        String plain = path.replace('\\', '/');
        int end = plain.length();
        while (end > 0 && plain.charAt(end - 1) == '/') end--;
        return plain.substring(plain.lastIndexOf('/', end - 1) + 1, end);
    }
}
