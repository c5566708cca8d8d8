package dev.kelpfs.s3.object;

/** Receives object versions, newest first, until it returns false. */
@FunctionalInterface
public interface VersionVisitor {
    /**
     * Visits one version.
     *
     * @param version the version, which may be a delete marker
     */
    boolean visit(StoredObject version, boolean isLatest);
}
