package dev.kelpfs.volume.file;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.http.Response;

/**
 * The response to a read of a file that is not in its volume. A wrong cookie gets the same response, so that keys
 * cannot be discovered by probing. A volume on another server gets a different one (see {@link RemoteReads}).
 */
final class MissingFile {
    private MissingFile() {}

    static Response response(VolumeId volume) {
        return Response.error(
                404, "volume " + volume + " has no file with this id: it was deleted, has expired or never existed");
    }
}
