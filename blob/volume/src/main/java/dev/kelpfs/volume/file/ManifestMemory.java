package dev.kelpfs.volume.file;

import dev.kelpfs.core.ChunkManifest;
import dev.kelpfs.core.ManifestReader;
import dev.kelpfs.http.HttpException;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the total memory used by chunk manifests, which are held from parsing until their files have been sent. A
 * single manifest may exceed the limit, since it could never be read otherwise. Never blocks: reads are rejected when
 * memory is exhausted. Thread-safe.
 */
public final class ManifestMemory {
    private final long totalBytes;
    private final AtomicLong usedBytes = new AtomicLong();

    public ManifestMemory(long bytes) {
        totalBytes = bytes;
    }

    /** Returns a new, empty reservation for one manifest. */
    public Reservation newReservation() {
        return new Reservation();
    }

    /** The memory reserved for one manifest, released on close. Not thread-safe. */
    public final class Reservation implements AutoCloseable {
        private long bytes;

        private Reservation() {}

        /**
         * Reads a manifest and reserves its memory. Keep this reservation open while the manifest is in use.
         *
         * @throws dev.kelpfs.core.ChunkManifest.MalformedException if the input is not a manifest
         * @throws HttpException 500 if the manifest is too large, 503 if other manifests have exhausted the memory
         */
        public ChunkManifest read(InputStream json) throws IOException {
            try {
                return ManifestReader.read(json, this::reserve);
            } catch (ChunkManifest.TooLargeException e) {
                throw new HttpException(500, String.valueOf(e.getMessage()));
            }
        }

        private void reserve(long additionalBytes) {
            long used = usedBytes.addAndGet(additionalBytes);
            bytes += additionalBytes;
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
