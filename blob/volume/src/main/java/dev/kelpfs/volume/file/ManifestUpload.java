package dev.kelpfs.volume.file;

import dev.kelpfs.content.gzip.Gzip;
import dev.kelpfs.core.ChunkManifest;
import dev.kelpfs.core.FileId;
import dev.kelpfs.http.HttpException;
import java.io.IOException;
import java.io.InputStream;

/** Rejects uploads that are declared as chunk manifests but could never be read or deleted as such. */
final class ManifestUpload {
    private static final int BUSY = 503;

    private ManifestUpload() {}

    /**
     * Validates an upload declared as a manifest. (SeaweedFS stores it unchecked and is then unable to delete it.)
     *
     * @throws HttpException 400 if it is not a manifest, lists itself, does not cover the file contiguously from byte
     *     0, or is too large to read; 503 if there is currently no memory to validate it
     */
    static void check(NeedleUpload upload, ManifestMemory memory) {
        InputStream data = upload.file().stream();
        try (ManifestMemory.Reservation share = memory.newReservation();
                InputStream json = upload.file().head().compressed() ? Gzip.inflating(data) : data) {
            long end = 0;
            for (ChunkManifest.Chunk chunk : share.read(json).chunks()) {
                FileId id = chunk.id().orElseThrow(() -> rejection("invalid chunk file id \"" + chunk.fileId() + "\""));
                if (id.equals(upload.id())) throw rejection("it lists itself as a chunk");
                if (chunk.offset() != end) {
                    throw rejection("chunk " + id + " starts at byte " + chunk.offset() + ", expected " + end);
                }
                end += chunk.bytes();
            }
        } catch (IOException e) {
            throw rejection(e.getMessage() + "; omit cm=true to upload an ordinary file");
        } catch (HttpException e) {
            throw e.status() == BUSY ? e : new HttpException(400, e.reason());
        }
    }

    private static HttpException rejection(String reason) {
        return new HttpException(400, "invalid chunk manifest (cm=true): " + reason + "; nothing was stored");
    }
}
