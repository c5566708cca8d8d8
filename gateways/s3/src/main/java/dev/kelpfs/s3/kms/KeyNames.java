package dev.kelpfs.s3.kms;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names of keys, as clients of AWS write them and as the transit engine has them. Pure. */
final class KeyNames {
    /** The key that AWS takes if a client names none. */
    private static final String DEFAULT = "alias/aws/s3";
    private static final Pattern ID = Pattern.compile(
            "(?:arn:aws[a-z-]*:kms:[a-z0-9-]*:[0-9]*:)?(?:key/|alias/)?([A-Za-z0-9_](?:[A-Za-z0-9_.-]*[A-Za-z0-9_])?)");

    private KeyNames() {}

    /** Whether a client leaves the choice to the server. */
    static boolean isDefault(String id) {
        return id.isEmpty() || id.equals(DEFAULT) || (id.startsWith("arn:") && id.endsWith(":" + DEFAULT));
    }

    /** The name at the engine: the last part of an ARN or alias. Empty if no key can have it. */
    static Optional<String> of(String id) {
        Matcher parts = ID.matcher(id);
        return parts.matches() ? Optional.of(parts.group(1)) : Optional.empty();
    }
}
