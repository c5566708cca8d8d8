package dev.kelpfs.volume.file;

import dev.kelpfs.content.gzip.Gzip;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.manifest.ChunkManifest;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.volume.manifest.ManifestMemory;
import java.io.IOException;
import java.io.InputStream;

/** Refuses what is said to be a chunk manifest, and could never be read or deleted as one. */
final class ManifestUpload {
    private static final int BUSY = 503;

    private ManifestUpload() {}

    /**
     * Checks an upload that is said to be a manifest. (SeaweedFS stores whatever comes, and cannot delete it any more.)
     *
     * @throws HttpException 400 if it is no manifest, lists itself, does not list the file from its first byte on without a gap, or is too
     *     large to be read; 503 if there is no memory to check it now
     */
    static void check(NeedleUpload upload, ManifestMemory memory) {
        InputStream data = upload.file().stream();
        try (ManifestMemory.Share share = memory.share();
                InputStream json = upload.file().head().compressed() ? Gzip.inflating(data) : data) {
            long end = 0;
            for (ChunkManifest.Chunk chunk : share.read(json).chunks()) {
                FileId id = chunk.id().orElseThrow(() -> refused("invalid chunk file id \"" + chunk.fileId() + "\""));
                if (id.equals(upload.id())) throw refused("it lists itself as a chunk");
                if (chunk.offset() != end) {
                    throw refused("chunk " + id + " starts at byte " + chunk.offset() + ", expected " + end);
                }
                end += chunk.bytes();
            }
        } catch (IOException noManifest) {
            throw refused(noManifest.getMessage() + "; omit cm=true to upload an ordinary file");
        } catch (HttpException refused) {
            throw refused.status() == BUSY ? refused : new HttpException(400, refused.reason());
        }
    }

    private static HttpException refused(String reason) {
        return new HttpException(400, "invalid chunk manifest (cm=true): " + reason + "; nothing was stored");
    }
}
