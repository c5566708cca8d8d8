package dev.kelpfs.master.topology;

/**
 * Volume counts for a layout.
 *
 * @param writable number of writable volumes
 * @param crowded number of writable volumes that are nearly full
 * @param underReplicated number of under-replicated volumes
 */
public record LayoutUse(LayoutKey key, int writable, int crowded, int underReplicated) {
    static LayoutUse of(LayoutKey key, WritableVolumes published, int underReplicated) {
        int[] counts = new int[2];
        published.forEach(volume -> {
            counts[0]++;
            if (volume.isCrowded()) counts[1]++;
        });
        return new LayoutUse(key, counts[0], counts[1], underReplicated);
    }
}
