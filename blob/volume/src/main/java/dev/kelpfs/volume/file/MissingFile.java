package dev.kelpfs.volume.file;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.http.Response;

/**
 * The 404 response for a file that is not in its volume. A wrong cookie gets the same response, so that keys cannot be
 * discovered by probing. Reads of volumes on other servers are handled separately (see {@link RemoteReads}).
 */
final class MissingFile {
    private MissingFile() {}

    static Response response(VolumeId volume) {
        return Response.error(
                404, "volume " + volume + " has no file with this id: it was deleted, has expired or never existed");
    }
}
