package dev.kelpfs.storage;

/** The result of preparing to receive a replica from another server. */
public sealed interface ReceiveResult {
    /** The transfer can proceed. The caller must close the volume. */
    record Receiving(IncomingVolume volume) implements ReceiveResult {}

    /** Unserved files with this id exist, or another copy of the volume is already being received. */
    record Conflict(String reason) implements ReceiveResult {}

    /** No directory has space for the volume. The detail gives the reason for each directory. */
    record NoSpace(String detail) implements ReceiveResult {}
}
