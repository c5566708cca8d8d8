package dev.kelpfs.filesystem.kms;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts AWS key IDs to transit engine key names. Stateless. */
final class KeyNames {
    /** The key that AWS uses when a client specifies none. */
    private static final String DEFAULT = "alias/aws/s3";

    private static final Pattern ID = Pattern.compile(
            "(?:arn:aws[a-z-]*:kms:[a-z0-9-]*:[0-9]*:)?(?:key/|alias/)?([A-Za-z0-9_](?:[A-Za-z0-9_.-]*[A-Za-z0-9_])?)");

    private KeyNames() {}

    /** Returns whether an ID selects the server's default key. */
    static boolean isDefault(String id) {
        return id.isEmpty() || id.equals(DEFAULT) || (id.startsWith("arn:") && id.endsWith(":" + DEFAULT));
    }

    /** Returns the transit key name, which is the last part of an ARN or alias, or empty if the ID is invalid. */
    static Optional<String> of(String id) {
        Matcher parts = ID.matcher(id);
        return parts.matches() ? Optional.of(parts.group(1)) : Optional.empty();
    }
}
