package dev.kelpfs.core;

import java.util.Locale;

/**
 * A disk type: {@code hdd}, {@code ssd}, or any operator-defined tag. On the wire and on disk, the empty string denotes
 * a hard disk.
 *
 * @param tag the lower-case tag; empty for a hard disk
 */
public record DiskType(String tag) implements Comparable<DiskType> {
    public static final DiskType HDD = new DiskType("");

    public DiskType {
        tag = tag.strip().toLowerCase(Locale.ROOT);
        if (tag.equals("hdd")) tag = "";
    }

    /** Returns the display name, which is {@code hdd} for the empty tag. */
    public String readable() {
        return tag.isEmpty() ? "hdd" : tag;
    }

    @Override
    public int compareTo(DiskType other) {
        return tag.compareTo(other.tag);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DiskType that && tag.equals(that.tag);
    }

    @Override
    public int hashCode() {
        return tag.hashCode();
    }

    @Override
    public String toString() {
        return tag;
    }
}
