package dev.kelpfs.namespace;

import dev.kelpfs.core.Rejection;
import dev.kelpfs.entry.EntryPath;

/**
 * Thrown when a request is rejected; nothing was changed. SeaweedFS clients parse these messages, so their wording is
 * part of the protocol. Source: docs/protocol/filer.md, gRPC errors.
 */
public final class NamespaceException extends Exception implements Rejection {
    private static final long serialVersionUID = 1;

    /** Why a request was rejected. */
    public enum Reason {
        NOT_FOUND("filer: no entry is found in filer store"),
        ALREADY_EXISTS("entry already exists"),
        /** A file cannot replace a directory. */
        IS_DIRECTORY("existing entry is a directory"),
        /** A directory cannot replace a file. */
        IS_FILE("existing entry is a file, is not directory"),
        NOT_EMPTY("fail to delete non-empty folder, is not empty"),
        PRECONDITION_FAILED("precondition failed"),
        /** The name exceeds the length limit of a path rule. The global limits are checked earlier. */
        NAME_TOO_LONG("entry name too long"),
        /** A path rule makes the path read-only. */
        READ_ONLY("read only"),
        /** The file cannot be modified until its retention period ends. */
        WRITE_ONCE("operation not permitted"),
        /** A rename or hard link would cross the boundary of a bucket; the file must be copied instead. */
        CROSS_BUCKET("cannot cross a bucket boundary"),
        /** A rule of the bucket forbids it, such as a name that is reserved for versions or a key that is unavailable. */
        NOT_PERMITTED("access denied"),
        QUOTA_EXCEEDED("no space left"),
        /** The request is invalid or would lose data, regardless of the state of the entries. */
        INVALID("not possible"),
        /** The path is locked by another change; retry later. */
        BUSY("busy");

        private final String text;

        Reason(String text) {
            this.text = text;
        }
    }

    private final Reason reason;
    private final boolean isObjectLock;
    private boolean needsTime;

    public NamespaceException(Reason reason, String detail) {
        this(reason, detail, false);
    }

    private NamespaceException(Reason reason, String detail, boolean isObjectLock) {
        // Skip the stack trace, because rejections are expected outcomes.
        super(reason.text + ": " + detail, null, false, false);
        this.reason = reason;
        this.isObjectLock = isObjectLock;
    }

    public NamespaceException(Reason reason, EntryPath path) {
        this(reason, path.toString());
    }

    /** Creates the exception for an object locked by the S3 gateway, or a directory containing one. */
    static NamespaceException locked(EntryPath object) {
        return new NamespaceException(
                Reason.WRITE_ONCE,
                object
                        + " is locked by a retention period or legal hold; see GetObjectRetention and GetObjectLegalHold on"
                        + " the S3 gateway. Nothing was changed",
                true);
    }

    /** Creates the exception for a change that takes longer than its client waits, because it copies much data. */
    public static NamespaceException slow() {
        NamespaceException slow =
                new NamespaceException(Reason.BUSY, "the change must copy data for longer than its client waits");
        slow.needsTime = true;
        return slow;
    }

    /** Returns whether the change can succeed if the client repeats it and waits longer. */
    public boolean needsTime() {
        return needsTime;
    }

    /** Returns whether the cause is an S3 Object Lock rather than a path rule. */
    public boolean isObjectLock() {
        return isObjectLock;
    }

    public Reason reason() {
        return reason;
    }
}
