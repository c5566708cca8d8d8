package dev.kelpfs.sync.cluster;

/**
 * Resolves conflicts between concurrent changes to the same path in two clusters. The last writer wins, and ties go to
 * the filer with the higher signature, so both clusters reach the same decision. Stateless.
 */
final class ConflictRule {
    private ConflictRule() {}

    /** Returns whether the change identified by {@code timeNanos} and {@code signature} wins over the other change. */
    static boolean wins(long timeNanos, int signature, long otherTimeNanos, int otherSignature) {
        return timeNanos != otherTimeNanos ? timeNanos > otherTimeNanos : signature > otherSignature;
    }
}
