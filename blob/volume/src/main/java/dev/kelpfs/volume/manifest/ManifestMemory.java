package dev.kelpfs.volume.manifest;

import dev.kelpfs.core.manifest.ChunkManifest;
import dev.kelpfs.core.manifest.ManifestReader;
import dev.kelpfs.core.manifest.ManifestTooLargeException;
import dev.kelpfs.http.HttpException;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory of all chunk manifests, which are kept from reading them until their files are sent. A single
 * manifest may exceed the limit, or it could never be read. Never blocks; if memory is exhausted, reads are refused.
 * Safe for all threads.
 */
public final class ManifestMemory {
    private final long totalBytes;
    private final AtomicLong usedBytes = new AtomicLong();

    public ManifestMemory(long bytes) {
        totalBytes = bytes;
    }

    /** A new share for one manifest, which has reserved nothing yet. */
    public Share share() {
        return new Share();
    }

    /** The memory of one manifest; closing frees it. For one thread at a time. */
    public final class Share implements AutoCloseable {
        private long bytes;

        private Share() {}

        /**
         * Reads a manifest and reserves its memory. Keep this share open as long as the manifest is used.
         *
         * @throws dev.kelpfs.core.manifest.MalformedManifestException if it is not a manifest
         * @throws HttpException 500 if it is too large, 503 if other manifests use the memory
         */
        public ChunkManifest read(InputStream json) throws IOException {
            try {
                return ManifestReader.read(json, this::take);
            } catch (ManifestTooLargeException tooLarge) {
                throw new HttpException(500, String.valueOf(tooLarge.getMessage()));
            }
        }

        private void take(long more) {
            long used = usedBytes.addAndGet(more);
            bytes += more;
            if (used <= totalBytes || used == bytes) return;
            close();
            throw new HttpException(503, "too many concurrent reads of large chunked files; try again shortly");
        }

        @Override
        public void close() {
            usedBytes.addAndGet(-bytes);
            bytes = 0;
        }
    }
}
