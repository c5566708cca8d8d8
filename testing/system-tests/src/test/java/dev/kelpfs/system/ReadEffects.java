package dev.kelpfs.system;

import java.util.List;
import java.util.Map;

/**
 * The options of a read and their observable effects. {@link EffectIT} sends each one for a text file that the server
 * has compressed.
 *
 * @param name the parameter or header name
 * @param request a query string including its question mark, or {@code Header: value}
 * @param status the expected response status
 * @param expected an expected response header and its value; a name alone means that the header must be absent
 */
record ReadEffects(String name, String request, int status, String expected) {
    private static final String BEFORE = "Tue, 14 Nov 2023 22:13:19 GMT";
    private static final String SINCE = "Tue, 14 Nov 2023 22:13:20 GMT";

    /**
     * In this table, {@code TAG} stands for the ETag of the uncompressed file and {@code GZIP} for that of the
     * compressed one.
     */
    static final List<ReadEffects> TABLE = List.of(
            new ReadEffects("dl", "?dl=true", 200, "Content-Disposition: attachment; filename=page.txt"),
            new ReadEffects("response-content-type", "?response-content-type=a/b", 200, "Content-Type: a/b"),
            new ReadEffects(
                    "response-content-disposition",
                    "?response-content-disposition=inline",
                    200,
                    "Content-Disposition: inline"),
            new ReadEffects("response-content-language", "?response-content-language=fr", 200, "Content-Language: fr"),
            new ReadEffects("response-content-encoding", "?response-content-encoding=x", 200, "Content-Encoding: x"),
            new ReadEffects(
                    "response-cache-control", "?response-cache-control=no-store", 200, "Cache-Control: no-store"),
            new ReadEffects("response-expires", "?response-expires=0", 200, "Expires: 0"),
            new ReadEffects("Accept-Encoding", "Accept-Encoding: gzip", 200, "Content-Encoding: gzip"),
            new ReadEffects("Accept-Encoding", "Accept-Encoding: gzip", 200, "ETag: GZIP"),
            new ReadEffects("Accept-Encoding", "Accept-Encoding: gzip;q=0", 200, "Content-Encoding"),
            new ReadEffects("Range", "Range: bytes=5-9", 206, "Content-Range: bytes 5-9/20000"),
            new ReadEffects("Range", "Range: bytes=20000-", 416, "Content-Range: bytes */20000"),
            new ReadEffects("If-None-Match", "If-None-Match: TAG", 304, "ETag: TAG"),
            new ReadEffects("If-None-Match", "If-None-Match: GZIP", 304, "ETag: GZIP"),
            new ReadEffects("If-None-Match", "If-None-Match: \"other\"", 200, "ETag: TAG"),
            new ReadEffects("If-Match", "If-Match: \"other\"", 412, "Content-Type"),
            new ReadEffects("If-Match", "If-Match: TAG", 200, "ETag: TAG"),
            new ReadEffects("If-Modified-Since", "If-Modified-Since: " + SINCE, 304, "ETag: TAG"),
            new ReadEffects("If-Modified-Since", "If-Modified-Since: " + BEFORE, 200, "ETag: TAG"),
            new ReadEffects("If-Unmodified-Since", "If-Unmodified-Since: " + BEFORE, 412, "Content-Type"),
            new ReadEffects("If-Unmodified-Since", "If-Unmodified-Since: " + SINCE, 200, "ETag: TAG"));

    /** Options that are tested elsewhere or have no effect. */
    static final Map<String, String> ELSEWHERE = Map.ofEntries(
            Map.entry("readDeleted", "EffectIT, after a delete"),
            Map.entry("kelp-expect", "sent by filers; see the corruption matrix"),
            Map.entry("master", "of the readiness check; see the kubernetes suite"),
            Map.entry("cm", "see the volume server's ManifestIT"),
            Map.entry("width", "see the volume server's ImageIT"),
            Map.entry("height", "ImageIT"),
            Map.entry("mode", "ImageIT"),
            Map.entry("crop_x1", "ImageIT"),
            Map.entry("crop_y1", "ImageIT"),
            Map.entry("crop_x2", "ImageIT"),
            Map.entry("crop_y2", "ImageIT"),
            Map.entry("collection", "ignored on reads, because the id identifies the volume"));
}
