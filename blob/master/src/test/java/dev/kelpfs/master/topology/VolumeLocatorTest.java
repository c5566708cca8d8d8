package dev.kelpfs.master.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.topology.VolumeLocator.Found;
import dev.kelpfs.master.topology.VolumeLocator.Holders;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VolumeLocatorTest {
    private static final VolumeId VOLUME = new VolumeId(7);
    private static final LocatedVolume LOCATIONS = new LocatedVolume(
            new CollectionName("pictures"),
            List.of(new NodeLocation("a", "10.0.0.1:8080", "10.0.0.1:8080", 18080, "dc", "r")));

    @Test
    void anyMasterFindsServedVolume() {
        assertThat(find(Optional.of(LOCATIONS), List.of("a"), false, "")).isEqualTo(new Found.Available(LOCATIONS));
        assertThat(find(Optional.of(LOCATIONS), List.of("a"), false, "pictures"))
                .isEqualTo(new Found.Available(LOCATIONS));
    }

    @Test
    void volumeOnDisconnectedServersIsUnavailable() {
        Found found = find(Optional.empty(), List.of("a", "b"), true, "");
        assertThat(found).isInstanceOf(Found.Unavailable.class);
        assertThat(((Found.Unavailable) found).reason())
                .contains("7")
                .contains("a, b")
                .contains("start one");
    }

    @Test
    void unservedVolumeIsUnavailable() {
        Holders notServing = new Holders(List.of(), List.of("a"), List.of());
        Found found = new VolumeLocator(volume -> Optional.empty(), volume -> notServing, () -> true).find(VOLUME, "");
        assertThat(found)
                .isInstanceOfSatisfying(
                        Found.Unavailable.class,
                        unavailable -> assertThat(unavailable.reason()).contains("7 is stored on a", "log"));
    }

    /**
     * The server connected between the topology check and the registry check, so it appears to be running without its
     * volume.
     */
    @Test
    void findsVolumeThatAppearsDuringLookup() {
        for (Holders seen : List.of(Holders.NONE, new Holders(List.of(), List.of(), List.of("a")))) {
            Iterator<Optional<LocatedVolume>> locations = List.of(
                            Optional.<LocatedVolume>empty(), Optional.of(LOCATIONS))
                    .iterator();
            Found found = new VolumeLocator(volume -> locations.next(), volume -> seen, () -> true).find(VOLUME, "");
            assertThat(found).isEqualTo(new Found.Available(LOCATIONS));
        }
    }

    @Test
    void onlyAuthoritativeMasterReturnsNotFound() {
        assertThat(find(Optional.empty(), List.of(), true, "")).isEqualTo(new Found.NotFound());
        assertThat(find(Optional.empty(), List.of(), false, "")).isInstanceOf(Found.Unknown.class);
    }

    @Test
    void unknownVolumesAreUnavailableWhileServersAreExpected() {
        Found unknown = new VolumeLocator(volume -> Optional.empty(), volume -> Holders.NONE, () -> true, () -> true)
                .find(VOLUME, "");
        assertThat(unknown)
                .isInstanceOfSatisfying(
                        Found.Unavailable.class,
                        unavailable -> assertThat(unavailable.reason()).doesNotContain("not found"));
        assertThat(new VolumeLocator(volume -> Optional.of(LOCATIONS), volume -> Holders.NONE, () -> true, () -> true)
                        .find(VOLUME, "music"))
                .isEqualTo(new Found.NotFound());
    }

    @Test
    void volumeInOtherCollectionIsNotFound() {
        assertThat(find(Optional.of(LOCATIONS), List.of("a"), true, "music")).isEqualTo(new Found.NotFound());
    }

    private static Found find(
            Optional<LocatedVolume> locations, List<String> registered, boolean isAuthoritative, String collection) {
        return new VolumeLocator(
                        volume -> locations,
                        volume -> new Holders(registered, List.of(), List.of()),
                        () -> isAuthoritative)
                .find(VOLUME, collection);
    }
}
