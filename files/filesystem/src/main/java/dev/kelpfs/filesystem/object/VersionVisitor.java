package dev.kelpfs.filesystem.object;

/** Callback for object versions, which are passed newest first. Returning false stops the iteration. */
@FunctionalInterface
public interface VersionVisitor {
    /**
     * Visits one version.
     *
     * @param version the version, which may be a delete marker
     */
    boolean visit(StoredObject version, boolean isLatest);
}
