package dev.kelpfs.master.topology;

import dev.kelpfs.core.VolumeId;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Locates a volume's servers. Returns {@link Found.NotFound} only if the volume definitely does not exist, and never
 * when its servers are down or another master may have become leader. Thread-safe; never blocks.
 */
public final class VolumeLocator {
    private static final String UNKNOWN_HERE =
            "volume is unknown to this master, which may no longer be the leader; retry shortly";

    private final Function<VolumeId, Optional<LocatedVolume>> locate;
    private final Function<VolumeId, Holders> holders;
    private final BooleanSupplier isAuthoritative;
    private final BooleanSupplier serversExpected;

    /**
     * The servers that should hold a currently unreadable volume.
     *
     * @param absent ids of disconnected servers that had the volume when last connected
     * @param notServing ids of connected servers that have the volume on disk but are not serving it
     * @param incomplete ids of connected servers that no longer report the volume but never deleted it
     */
    public record Holders(List<String> absent, List<String> notServing, List<String> incomplete) {
        public static final Holders NONE = new Holders(List.of(), List.of(), List.of());
    }

    /** The result of a lookup. */
    public sealed interface Found {
        /** The volume can be read at these locations. */
        record Available(LocatedVolume where) implements Found {}

        /**
         * The volume exists or may exist, but no server is currently serving it.
         *
         * @param reason human-readable; must not contain "not found", which clients treat as a deletion
         */
        record Unavailable(String reason) implements Found {}

        /** The volume does not exist. */
        record NotFound() implements Found {}

        /**
         * The volume is unknown to this master but may be known to another.
         *
         * @param reason human-readable, including a remedy
         */
        record Unknown(String reason) implements Found {}
    }

    /**
     * Creates a locator. None of the callbacks may block.
     *
     * @param locate returns the locations where a volume is currently readable
     * @param holders returns the holders of a volume that is not readable anywhere
     * @param isAuthoritative whether this master's view is authoritative, so that an unknown volume definitely does not
     *     exist
     */
    public VolumeLocator(
            Function<VolumeId, Optional<LocatedVolume>> locate,
            Function<VolumeId, Holders> holders,
            BooleanSupplier isAuthoritative) {
        this(locate, holders, isAuthoritative, () -> false);
    }

    /**
     * Creates a locator that accounts for servers that have not connected yet.
     *
     * @param serversExpected returns true while servers that may hold unregistered volumes are still expected to
     *     connect; must not block
     */
    public VolumeLocator(
            Function<VolumeId, Optional<LocatedVolume>> locate,
            Function<VolumeId, Holders> holders,
            BooleanSupplier isAuthoritative,
            BooleanSupplier serversExpected) {
        this.locate = locate;
        this.holders = holders;
        this.isAuthoritative = isAuthoritative;
        this.serversExpected = serversExpected;
    }

    /**
     * Looks up a volume.
     *
     * @param collection the collection that the volume must belong to; empty for any
     */
    public Found find(VolumeId volume, String collection) {
        Found found = lookUp(volume, collection);
        // Retry once on a miss: a server that connects in the middle of a lookup can wrongly appear to be missing the
        // volume.
        return found instanceof Found.Available ? found : lookUp(volume, collection);
    }

    private Found lookUp(VolumeId volume, String collection) {
        Optional<LocatedVolume> locations = locate.apply(volume);
        boolean matches = locations.isPresent()
                && (collection.isEmpty() || locations.get().collection().text().equals(collection));
        if (matches) return new Found.Available(locations.get());
        Holders unavailable = locations.isPresent() ? Holders.NONE : holders.apply(volume);
        if (!unavailable.absent().isEmpty()) {
            return new Found.Unavailable("volume id " + volume + " is only on disconnected servers ("
                    + String.join(", ", unavailable.absent()) + "); start one of them");
        }
        if (!unavailable.notServing().isEmpty()) {
            return new Found.Unavailable(
                    "volume id " + volume + " is stored on " + String.join(", ", unavailable.notServing())
                            + " but is not being served; see the server's log and status page");
        }
        if (!unavailable.incomplete().isEmpty()) {
            return new Found.Unavailable(
                    "volume id " + volume + " is missing from " + String.join(", ", unavailable.incomplete())
                            + " but was never deleted; a disk may not be mounted. See cluster.check");
        }
        if (!isAuthoritative.getAsBoolean()) return new Found.Unknown(UNKNOWN_HERE);
        if (locations.isPresent() || !serversExpected.getAsBoolean()) return new Found.NotFound();
        return new Found.Unavailable("volume id " + volume
                + " is not known yet: volume servers are still connecting to the new leader; retry shortly");
    }
}
