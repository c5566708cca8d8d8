package dev.kelpfs.client;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.NeedleKey;
import java.util.List;

/**
 * File ids that the master has reserved for this client, and the servers that hold their volume.
 *
 * @param first the first id, as returned by the master
 * @param index the zero-based index of the selected id
 * @param count the number of reserved ids
 * @param servers the volume servers, with the write target first
 * @param token the write token, or empty if the cluster requires none
 * @param placement the requested placement, reused for the chunks of a large file
 */
public record Assignment(
        FileId first, long index, long count, List<Location> servers, String token, Placement placement) {
    public Assignment {
        servers = List.copyOf(servers);
        if (servers.isEmpty()) throw new IllegalArgumentException("an assignment must have at least one server");
        if (index < 0 || index >= count) {
            throw new IllegalArgumentException("index must be between 0 and " + (count - 1) + ", got " + index);
        }
    }

    /** Returns the selected id in canonical form. */
    public FileId id() {
        NeedleKey key = first.key().plus(index);
        return new FileId(first.volume(), key, first.cookie());
    }

    /** Returns a copy of this assignment that selects the id at the given zero-based index. */
    public Assignment at(long otherIndex) {
        return new Assignment(first, otherIndex, count, servers, token, placement);
    }

    Assignment withToken(String other) {
        return new Assignment(first, index, count, servers, other, placement);
    }

    /**
     * Returns the selected id in the form used in URLs. The token is signed for the base id, so the other ids are
     * written as {@code fid_N}.
     */
    public String path() {
        return index == 0 ? first.toString() : first + "_" + index;
    }
}
