package dev.kelpfs.master.topology;

import dev.kelpfs.core.VolumeId;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Finds the servers of a volume. The result is {@link Found.NotFound} only if the volume certainly does not exist: not if its
 * servers are down, and not if another master may lead by now. Safe for all threads; never waits.
 */
public final class VolumeLocator {
    private static final String UNKNOWN_HERE =
            "volume is unknown to this master, which may no longer be the leader; retry shortly";

    private final Function<VolumeId, Optional<LocatedVolume>> locate;
    private final Function<VolumeId, Holders> holders;
    private final BooleanSupplier isAuthoritative;
    private final BooleanSupplier serversExpected;

    /**
     * Servers that have a volume which cannot be read there now.
     *
     * @param absent ids of servers that had it when they were last connected
     * @param refusing ids of connected servers that have files of it and do not serve it
     * @param incomplete ids of servers that had it, did not delete it, and run without it
     */
    public record Holders(List<String> absent, List<String> refusing, List<String> incomplete) {
        public static final Holders NONE = new Holders(List.of(), List.of(), List.of());
    }

    /** The result of a lookup. */
    public sealed interface Found {
        /** The volume can be read at these locations. */
        record Available(LocatedVolume where) implements Found {}

        /**
         * The volume exists or may exist, but no server that has it serves it now.
         *
         * @param reason for people; does not say "not found", which clients take for a deletion
         */
        record Unavailable(String reason) implements Found {}

        /** The volume does not exist. */
        record NotFound() implements Found {}

        /**
         * This master does not know the volume, but another one may.
         *
         * @param reason for people, with what to do
         */
        record Unknown(String reason) implements Found {}
    }

    /**
     * @param locate returns the locations where a volume can be read now; must not wait
     * @param holders returns the servers of a volume that cannot be read anywhere; must not wait
     * @param isAuthoritative true if no other master can know a volume that this one does not know; must not wait
     */
    public VolumeLocator(
            Function<VolumeId, Optional<LocatedVolume>> locate, Function<VolumeId, Holders> holders, BooleanSupplier isAuthoritative) {
        this(locate, holders, isAuthoritative, () -> false);
    }

    /** @param serversExpected true while servers are expected that may have volumes unknown to all masters; must not wait */
    public VolumeLocator(
            Function<VolumeId, Optional<LocatedVolume>> locate, Function<VolumeId, Holders> holders, BooleanSupplier isAuthoritative,
            BooleanSupplier serversExpected) {
        this.locate = locate;
        this.holders = holders;
        this.isAuthoritative = isAuthoritative;
        this.serversExpected = serversExpected;
    }

    /** Looks up a volume. @param collection the collection that it must belong to; empty for any */
    public Found find(VolumeId volume, String collection) {
        Found found = lookUp(volume, collection);
        // A server with the volume may connect between the checks of a lookup, and then seems to run without it. The second lookup
        // finds it.
        return found instanceof Found.Available ? found : lookUp(volume, collection);
    }

    private Found lookUp(VolumeId volume, String collection) {
        Optional<LocatedVolume> locations = locate.apply(volume);
        boolean matches = locations.isPresent() && (collection.isEmpty() || locations.get().collection().text().equals(collection));
        if (matches) return new Found.Available(locations.get());
        Holders unavailable = locations.isPresent() ? Holders.NONE : holders.apply(volume);
        if (!unavailable.absent().isEmpty()) {
            return new Found.Unavailable(
                    "volume id " + volume + " is only on disconnected servers (" + String.join(", ", unavailable.absent()) + "); start one of them");
        }
        if (!unavailable.refusing().isEmpty()) {
            return new Found.Unavailable("volume id " + volume + " is stored on " + String.join(", ", unavailable.refusing()) + " but is not being served; see the server's log and status page");
        }
        if (!unavailable.incomplete().isEmpty()) {
            return new Found.Unavailable("volume id " + volume + " is missing from " + String.join(", ", unavailable.incomplete()) + " but was never deleted; a disk may not be mounted. See cluster.check");
        }
        if (!isAuthoritative.getAsBoolean()) return new Found.Unknown(UNKNOWN_HERE);
        if (locations.isPresent() || !serversExpected.getAsBoolean()) return new Found.NotFound();
        return new Found.Unavailable("volume id " + volume + " is not known yet: volume servers are still connecting to the new leader; retry shortly");
    }
}
