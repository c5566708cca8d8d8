package dev.kelpfs.identity;

import java.util.Arrays;
import java.util.Optional;

/** The kinds of actions that can be granted to an identity. Source: docs/protocol/s3.md, Actions. */
public enum ActionKind {
    READ("Read"),
    WRITE("Write"),
    LIST("List"),
    TAGGING("Tagging"),
    /** Allows all actions, either on all buckets or on one bucket. */
    ADMIN("Admin"),
    READ_ACL("ReadAcp"),
    WRITE_ACL("WriteAcp"),
    DELETE_BUCKET("DeleteBucket"),
    BYPASS_GOVERNANCE("BypassGovernanceRetention"),
    PUT_BUCKET_POLICY("PutBucketPolicy"),
    DELETE_BUCKET_POLICY("DeleteBucketPolicy");

    private final String text;

    ActionKind(String text) {
        this.text = text;
    }

    /** Returns the name used in configuration files. */
    public String text() {
        return text;
    }

    static Optional<ActionKind> of(String text) {
        return Arrays.stream(values()).filter(kind -> kind.text.equals(text)).findFirst();
    }
}
