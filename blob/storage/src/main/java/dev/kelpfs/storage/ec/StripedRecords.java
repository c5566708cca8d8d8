package dev.kelpfs.storage.ec;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.needle.RecordVersion;
import dev.kelpfs.storage.volume.RecordFile;
import java.nio.file.Path;

/** The records of an erasure-coded volume, for use by {@link dev.kelpfs.storage.volume.FoundNeedle}. Thread-safe. */
public final class StripedRecords implements RecordFile {
    private final EcVolume volume;
    private final StripedFile data;
    private final Path path;

    /**
     * Creates the view.
     *
     * @param source reads shards, including local ones
     */
    public StripedRecords(EcVolume volume, ShardSource source) {
        this.volume = volume;
        this.data = new StripedFile(volume, source);
        this.path = Path.of("shards of volume " + volume.name());
    }

    @Override
    public DiskFile data() {
        return data;
    }

    @Override
    public Path path() {
        return path;
    }

    @Override
    public RecordVersion version() {
        return volume.parameters().version();
    }

    @Override
    public int revision() {
        return 0;
    }

    @Override
    public Object identity() {
        return volume.identity();
    }

    @Override
    public void release() {
        // Nothing to release: each read acquires the shards it needs.
    }
}
