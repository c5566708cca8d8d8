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
 * Collects the keys of deleted and expired files that a vacuum removes, with those of earlier vacuums, for the {@link Tombstones} of the
 * volume. Files that are dropped because they are unreadable do not belong to them: another copy may still have them. Used by one thread
 * at a time.
 */
final class RemovedKeys {
    private static final Logger LOG = LoggerFactory.getLogger(RemovedKeys.class);

    private final VolumeRewrite rewrite;
    private final long beganEpochNanos;
    private final KeyCollection keys = new KeyCollection(Tombstones.MAX_KEYS);

    private RemovedKeys(VolumeRewrite rewrite) {
        this.rewrite = rewrite;
        this.beganEpochNanos = rewrite.nowEpochNanos();
    }

    /** Begins with the keys of earlier vacuums. */
    static RemovedKeys begin(VolumeRewrite rewrite) throws IOException {
        Optional<Tombstones> earlier =
                Tombstones.read(rewrite.disk(), rewrite.files(), rewrite.dat(), rewrite.volume().numbers().revision());
        RemovedKeys removed = new RemovedKeys(rewrite);
        earlier.ifPresentOrElse(known -> known.forEach(keyBits -> {
            if (!IndexEntry.isLive(rewrite.index().find(keyBits))) removed.add(keyBits);
        }), removed.keys::giveUp);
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
     * Writes the file of the volume, which uses the new files by now. If that fails, or the keys are incomplete, there is none: then nobody
     * takes a missing file for a deleted one.
     *
     * @param datBytes length of the new data file when it was put in place
     */
    void save(long datBytes) {
        try {
            Optional<long[]> all = keys.sorted();
            if (all.isEmpty()) rewrite.disk().delete(rewrite.files().tombstones());
            else {
                Tombstones.write(rewrite.disk(), rewrite.files(), all.get(), rewrite.volume().numbers().revision(), datBytes,
                        beganEpochNanos);
            }
        } catch (IOException failed) {
            LOG.warn("{}: failed to save tombstones: {}", rewrite.volume(), failed.getMessage());
        }
    }
}
