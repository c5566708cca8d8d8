package dev.kelpfs.volume.file;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.http.Response;

/**
 * The answer to a read of a file that its volume does not have. It is the same for a wrong cookie, so that keys cannot
 * be found by trying, and differs from that for a volume which is elsewhere (see {@link RemoteReads}).
 */
final class MissingFile {
    private MissingFile() {}

    static Response response(VolumeId volume) {
        return Response.error(404, "volume " + volume + " has no file with this id: it was deleted, has expired or never existed");
    }
}
