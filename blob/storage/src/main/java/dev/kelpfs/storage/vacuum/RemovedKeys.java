package dev.kelpfs.storage.vacuum;

import dev.kelpfs.storage.files.Tombstones;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.NeedleIndex;
import dev.kelpfs.storage.volume.VolumeRewrite;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the keys of the deleted and expired files that this and earlier vacuums removed, for the volume's
 * {@link Tombstones}. Files dropped as unreadable are excluded, because another replica may still have them. Not
 * thread-safe.
 */
final class RemovedKeys {
    private static final Logger LOG = LoggerFactory.getLogger(RemovedKeys.class);

    private final VolumeRewrite rewrite;
    private final long startEpochNanos;
    private final KeyCollection keys = new KeyCollection(Tombstones.MAX_KEYS);

    private RemovedKeys(VolumeRewrite rewrite) {
        this.rewrite = rewrite;
        this.startEpochNanos = rewrite.nowEpochNanos();
    }

    /** Creates a collector seeded with the tombstones from earlier vacuums. */
    static RemovedKeys begin(VolumeRewrite rewrite) throws IOException {
        Optional<Tombstones> earlier = Tombstones.read(
                rewrite.disk(),
                rewrite.files(),
                rewrite.dat(),
                rewrite.volume().stats().revision());
        RemovedKeys removed = new RemovedKeys(rewrite);
        earlier.ifPresentOrElse(
                known -> known.forEach(keyBits -> {
                    if (!IndexEntry.isLive(rewrite.index().find(keyBits))) removed.add(keyBits);
                }),
                removed.keys::invalidate);
        return removed;
    }

    void add(long keyBits) {
        keys.add(keyBits);
    }

    /** Adds all keys that are marked as deleted. */
    void addDeleted(NeedleIndex index) {
        index.forEach((keyBits, entry) -> {
            if (!IndexEntry.isLive(entry)) add(keyBits);
        });
    }

    /**
     * Writes the tombstone file after the volume has switched to the new files. If that fails or the keys are
     * incomplete, the volume has no tombstones, so a missing file is never mistaken for a deleted one.
     *
     * @param datBytes length of the new data file when it was installed
     */
    void save(long datBytes) {
        try {
            Optional<long[]> all = keys.sorted();
            if (all.isEmpty()) rewrite.disk().delete(rewrite.files().tombstones());
            else {
                Tombstones.write(
                        rewrite.disk(),
                        rewrite.files(),
                        all.get(),
                        rewrite.volume().stats().revision(),
                        datBytes,
                        startEpochNanos);
            }
        } catch (IOException e) {
            LOG.warn("{}: failed to save tombstones: {}", rewrite.volume(), e.getMessage());
        }
    }
}
