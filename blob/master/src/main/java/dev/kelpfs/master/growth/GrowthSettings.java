package dev.kelpfs.master.growth;

/**
 * Volume growth settings.
 *
 * @param copy1 the number of volumes per growth operation for layouts with one replica
 * @param copy2 likewise, for two replicas
 * @param copy3 likewise, for three replicas
 * @param copyOther likewise, for four or more replicas
 * @param threshold the fraction of the size limit at which a volume is crowded, which triggers growth
 * @param disabled whether volumes are only created on explicit request
 * @param replicationIsMinimum whether an over-replicated volume stays writable
 */
public record GrowthSettings(
        int copy1,
        int copy2,
        int copy3,
        int copyOther,
        double threshold,
        boolean disabled,
        boolean replicationIsMinimum) {
    public static final GrowthSettings DEFAULT = new GrowthSettings(7, 6, 3, 1, 0.9, false, false);

    /** Sanity limit on the number of volumes per growth operation. */
    public static final int MAX_VOLUMES = 1000;

    public GrowthSettings {
        check(copy1, "copy_1");
        check(copy2, "copy_2");
        check(copy3, "copy_3");
        check(copyOther, "copy_other");
        if (!(threshold > 0 && threshold <= 1)) {
            throw new IllegalArgumentException(
                    "master.volume_growth.threshold must be greater than 0 and at most 1, got " + threshold);
        }
    }

    /** Returns the number of volumes to create per growth operation for the given replica count. */
    public int volumesFor(int replicas) {
        return switch (replicas) {
            case 1 -> copy1;
            case 2 -> copy2;
            case 3 -> copy3;
            default -> copyOther;
        };
    }

    private static void check(int count, String key) {
        if (count < 1 || count > MAX_VOLUMES) {
            throw new IllegalArgumentException(
                    "master.volume_growth." + key + " must be between 1 and " + MAX_VOLUMES + ", got " + count);
        }
    }
}
