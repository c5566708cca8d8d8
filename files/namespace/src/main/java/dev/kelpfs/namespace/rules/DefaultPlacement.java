package dev.kelpfs.namespace.rules;

import dev.kelpfs.wire.filer.FilerConf.PathConf;
import java.util.Optional;

/**
 * The data placement used when neither the request nor a path rule specifies one. Empty strings leave the choice to the
 * master.
 *
 * @param diskType for example {@code ssd}
 */
public record DefaultPlacement(String collection, String replication, String diskType, String dataCenter, String rack) {
    public static final DefaultPlacement NONE = new DefaultPlacement("", "", "", "", "");

    /**
     * Returns a file's collection. In order of precedence, it comes from the bucket, the request, the path rule, or the
     * default.
     *
     * @param requested empty if the request specifies none
     */
    public String collection(String requested, PathConf rule, Optional<String> bucket) {
        return first(bucket.orElse(""), requested, rule.getCollection(), collection);
    }

    /** Returns the first non-empty string, or an empty string if there is none. */
    public static String first(String... choices) {
        for (String choice : choices) {
            if (!choice.isEmpty()) return choice;
        }
        return "";
    }
}
