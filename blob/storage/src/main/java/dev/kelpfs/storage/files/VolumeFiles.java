package dev.kelpfs.storage.files;

import dev.kelpfs.disk.Disk;
import java.nio.file.Path;
import java.util.List;

/** The file paths of one volume. */
public final class VolumeFiles {
    static final String TORN_SUFFIX = ".torn-";

    private final VolumeName name;
    private final String base;
    private final Path dataDirectory;
    private final Path indexDirectory;
    private final Path dat;
    private final Path idx;

    /**
     * Creates the paths.
     *
     * @param indexDirectory the data directory, unless a separate index directory is configured
     */
    public VolumeFiles(VolumeName name, Path dataDirectory, Path indexDirectory) {
        this.name = name;
        this.base = name.toString();
        this.dataDirectory = dataDirectory;
        this.indexDirectory = indexDirectory;
        this.dat = data(".dat");
        this.idx = index(".idx");
    }

    public VolumeName name() {
        return name;
    }

    public Path dataDirectory() {
        return dataDirectory;
    }

    public Path indexDirectory() {
        return indexDirectory;
    }

    public Path dat() {
        return dat;
    }

    public Path idx() {
        return idx;
    }

    /** Returns the temporary path of the index file during a rebuild. */
    public Path stagedIdx() {
        return index(".idx.tmp");
    }

    public Path vif() {
        return data(".vif");
    }

    /** Returns the path of the marker file that flags an incomplete incoming copy. */
    public Path note() {
        return data(".note");
    }

    /** Returns the possible paths of an erasure-coded volume's sorted index, which may be in either directory. */
    public List<Path> ecx() {
        return indexDirectory.equals(dataDirectory) ? List.of(data(".ecx")) : List.of(index(".ecx"), data(".ecx"));
    }

    /** Returns the new data file of a running vacuum. */
    public Path compactedDat() {
        return data(".cpd");
    }

    /** Returns the new index file of a running vacuum. */
    public Path compactedIdx() {
        return index(".cpx");
    }

    /** Returns the commit marker, which exists while a finished vacuum is replacing the old files. */
    public Path compactionCommit() {
        return data(".cpc");
    }

    /** Returns the file that lists the keys deleted before a vacuum. */
    public Path tombstones() {
        return data(Tombstones.SUFFIX);
    }

    /** Returns the temporary path of the tombstone file while it is being written. */
    Path stagedTombstones() {
        return data(Tombstones.SUFFIX + ".tmp");
    }

    /** Returns the path of the new info file whose existence commits a change from or to a tiered volume. */
    Path tierCommit() {
        return data(".cpv");
    }

    /** Returns the path of the info file that an upload to a remote tier installs when it has finished. */
    public Path pendingUpload() {
        return data(".tup");
    }

    /**
     * Returns the path of the file that preserves the tail that a repair truncated from the data file at
     * {@code offset}.
     */
    public Path truncatedTail(long offset) {
        return data(TORN_SUFFIX + offset);
    }

    /**
     * Returns the cache files of SeaweedFS's other index types, which must be deleted when the index file is rewritten.
     */
    public List<Path> indexCaches() {
        return List.of(index(".ldb"), index(".rdb"), index(".sdx"), index(".cpldb"));
    }

    /**
     * Resolves the actual index location. An existing index in the data directory takes precedence over the configured
     * index directory.
     */
    public VolumeFiles located(Disk disk) {
        if (indexDirectory.equals(dataDirectory)) return this;
        VolumeFiles beside = indexBesideData();
        return disk.exists(beside.idx()) ? beside : this;
    }

    /** Returns these paths with the index next to the data. */
    VolumeFiles indexBesideData() {
        return new VolumeFiles(name, dataDirectory, dataDirectory);
    }

    private Path data(String suffix) {
        return dataDirectory.resolve(base + suffix);
    }

    private Path index(String suffix) {
        return indexDirectory.resolve(base + suffix);
    }
}
