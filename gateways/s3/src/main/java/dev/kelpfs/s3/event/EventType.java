package dev.kelpfs.s3.event;

import java.util.Arrays;

/**
 * Object event types.
 *
 * <p>Source:
 * https://docs.aws.amazon.com/AmazonS3/latest/userguide/notification-how-to-event-types-and-destinations.html.
 */
public enum EventType {
    PUT("ObjectCreated:Put"),
    POST("ObjectCreated:Post"),
    COPY("ObjectCreated:Copy"),
    COMPLETION("ObjectCreated:CompleteMultipartUpload"),
    DELETION("ObjectRemoved:Delete"),
    DELETE_MARKER("ObjectRemoved:DeleteMarkerCreated"),
    NEW_TAGS("ObjectTagging:Put"),
    NO_TAGS("ObjectTagging:Delete"),
    ACL("ObjectAcl:Put"),
    EXPIRY("LifecycleExpiration:Delete"),
    EXPIRY_MARKER("LifecycleExpiration:DeleteMarkerCreated");

    private static final String SERVICE = "s3:";

    private final String text;

    EventType(String text) {
        this.text = text;
    }

    /** Returns the name used in messages, such as {@code ObjectCreated:Put}. */
    public String text() {
        return text;
    }

    /** Returns the name used in rules, such as {@code s3:ObjectCreated:Put}. */
    public String ruleName() {
        return SERVICE + text;
    }

    /** Returns whether this type matches an event name in a rule, such as {@code s3:ObjectCreated:*}. */
    public boolean matches(String name) {
        return name.equals(ruleName()) || name.equals(SERVICE + text.substring(0, text.indexOf(':')) + ":*");
    }

    /** Returns whether a name matches any supported event type. */
    static boolean isKnown(String name) {
        return Arrays.stream(values()).anyMatch(type -> type.matches(name));
    }

    boolean isCreation() {
        return ordinal() <= COMPLETION.ordinal();
    }

    /** Returns whether this event leaves the object's content unchanged. */
    boolean isMetadataOnly() {
        return this == NEW_TAGS || this == NO_TAGS || this == ACL;
    }

    boolean isRemoval() {
        return this == DELETION || this == EXPIRY;
    }
}
