package dev.kelpfs.client;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.NeedleKey;
import java.util.List;

/**
 * File ids that the master has reserved for this client, and the servers that hold their volume.
 *
 * @param first the first id as the master gave it
 * @param index selects one of the ids, 0 for the first
 * @param count number of reserved ids
 * @param servers the volume servers, the one to write to first
 * @param token authorises the write if the cluster requires tokens; else empty
 * @param placement the placement of the request; used again for the chunks of a large file
 */
public record Assignment(FileId first, long index, long count, List<Location> servers, String token, Placement placement) {
    public Assignment {
        servers = List.copyOf(servers);
        if (servers.isEmpty()) throw new IllegalArgumentException("an assignment must have at least one server");
        if (index < 0 || index >= count) {
            throw new IllegalArgumentException("index must be between 0 and " + (count - 1) + ", got " + index);
        }
    }

    /** The selected id, in canonical form. */
    public FileId id() {
        NeedleKey key = first.key().plus(index);
        return new FileId(first.volume(), key, first.cookie());
    }

    /** The same ids with another one selected: {@code at(2)} is the third. */
    public Assignment at(long otherIndex) {
        return new Assignment(first, otherIndex, count, servers, token, placement);
    }

    Assignment withToken(String other) {
        return new Assignment(first, index, count, servers, other, placement);
    }

    /**
     * The selected id for a URL. The token was signed for the first id, so the others are written as the first id and
     * their distance from it.
     */
    public String path() {
        return index == 0 ? first.toString() : first + "_" + index;
    }
}
