package dev.kelpfs.master.topology;

/**
 * Selects the volumes to list.
 *
 * @param collection the collection to match; empty for all
 * @param defaultCollectionOnly match only the default collection; applies when {@code collection} is empty
 * @param volumeId the volume to match; 0 for all
 */
public record VolumeFilter(String collection, boolean defaultCollectionOnly, int volumeId) {
    public static final VolumeFilter ALL = new VolumeFilter("", false, 0);

    boolean admits(String candidateCollection, int candidateId) {
        if (volumeId != 0 && volumeId != candidateId) return false;
        return collection.isEmpty()
                ? !defaultCollectionOnly || candidateCollection.isEmpty()
                : collection.equals(candidateCollection);
    }
}
