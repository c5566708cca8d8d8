package dev.kelpfs.shell.topology;

import dev.kelpfs.core.WildcardPattern;

/**
 * Selects the volumes to list. Immutable.
 *
 * @param collections wildcard pattern with {@code *} and {@code ?}; empty for all collections; {@code _default} for the
 *     unnamed collection
 * @param volumeId the volume to select; 0 for all volumes
 * @param readOnly select only regular volumes that are read-only
 * @param writable select only regular volumes that are writable and below the size limit
 * @param sizeLimitBytes the volume size limit
 * @param dataCenter the data center to select; empty for all, and likewise for {@code rack} and {@code dataNode}
 */
public record VolumeFilter(
        String collections,
        long volumeId,
        boolean readOnly,
        boolean writable,
        long sizeLimitBytes,
        String dataCenter,
        String rack,
        String dataNode) {
    /** Selects everything, including servers without volumes. */
    public static final VolumeFilter OFF = new VolumeFilter("", 0, false, false, Long.MAX_VALUE, "", "", "");

    private static final String UNNAMED = "_default";

    /** Returns whether the filter selects everything. */
    boolean isOff() {
        return collections.isEmpty()
                && volumeId == 0
                && !readOnly
                && !writable
                && dataCenter.isEmpty()
                && rack.isEmpty()
                && dataNode.isEmpty();
    }

    boolean accepts(VolumeRow volume) {
        if (readOnly && !volume.readOnly()) return false;
        if (writable && (volume.readOnly() || volume.size() >= sizeLimitBytes)) return false;
        return accepts(volume.collection(), volume.id());
    }

    boolean accepts(EcRow volume) {
        return !readOnly && !writable && accepts(volume.collection(), volume.id());
    }

    private boolean accepts(String collection, long id) {
        if (volumeId != 0 && volumeId != id) return false;
        return matchesCollection(collections, collection);
    }

    /**
     * Returns whether a collection matches a pattern.
     *
     * @param pattern empty for all collections; {@code _default} for the unnamed collection
     */
    public static boolean matchesCollection(String pattern, String collection) {
        if (pattern.isEmpty()) return true;
        return pattern.equals(UNNAMED) ? collection.isEmpty() : new WildcardPattern(pattern).matches(collection);
    }

    /** Returns whether the filter accepts volumes in this data center. */
    public boolean acceptsDataCenter(String id) {
        return dataCenter.isEmpty() || dataCenter.equals(id);
    }

    /** Returns whether the filter accepts volumes on a rack with this name. */
    public boolean acceptsRack(String id) {
        return rack.isEmpty() || rack.equals(id);
    }

    /** Returns whether the filter accepts volumes on this server. */
    public boolean acceptsNode(NodeView node) {
        return dataNode.isEmpty() || node.isNamed(dataNode);
    }
}
