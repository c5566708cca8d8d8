package dev.kelpfs.storage.files;

/**
 * The object in a remote tier that holds a volume's data file, byte for byte. All replicas of the volume refer to the
 * same object, which never changes.
 *
 * <p>Source: docs/protocol/disk-format.md, Tiered volumes.
 *
 * @param backendType the kind of storage, such as {@code s3}
 * @param backendId the name of the backend's section in {@code master.toml}
 * @param bytes the length of the data file
 * @param modifiedEpochSeconds when the data file was last written
 */
public record TierObject(String backendType, String backendId, String key, long bytes, long modifiedEpochSeconds) {
    /** Returns the backend's name, such as {@code s3.default}. */
    public String backend() {
        return backendType + "." + backendId;
    }

    @Override
    public String toString() {
        return "object " + key + " in remote tier " + backend();
    }
}
