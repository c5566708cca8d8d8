package dev.kelpfs.volume.file;

import dev.kelpfs.content.gzip.Gzip;
import dev.kelpfs.content.gzip.SmallGzip;
import dev.kelpfs.content.upload.UploadedFile;
import dev.kelpfs.core.Md5;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.media.ContentSniffer;
import dev.kelpfs.image.UploadRotation;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/**
 * Upload data in its stored form: verified against the client's MD5, and compressed if that saves space.
 *
 * <p>Source: docs/protocol/volume-server.md, Uploading a file.
 *
 * @param data the bytes to store
 * @param compressed whether the bytes are gzipped
 * @param plainBytes the uncompressed length
 * @param md5 the Base64 MD5 sent by the client, or empty if it sent none
 * @param onClose called when the data is no longer needed
 */
record PreparedFile(List<ByteBuffer> data, boolean compressed, long plainBytes, String md5, Runnable onClose)
        implements AutoCloseable {
    private static final int COPY_BYTES = 16 << 10;
    /**
     * Minimum size for compression. Compressing a smaller file would save less than a disk page and take as long as
     * storing it.
     */
    private static final int MIN_COMPRESS_BYTES = 2 << 10;

    /** Wraps data that is owned by the upload and needs no cleanup. */
    private PreparedFile(List<ByteBuffer> data, boolean compressed, long plainBytes, String md5) {
        this(data, compressed, plainBytes, md5, () -> {});
    }

    /**
     * Prepares a file if the work takes only microseconds and can therefore run on an event loop.
     *
     * @return empty if {@link #of} is required: for large files that need compressing or inflating, and for images that
     *     need rotating
     * @throws HttpException 400 if the MD5 does not match the one sent by the client
     */
    static Optional<PreparedFile> ofSmall(NeedleUpload upload, UploadRotation rotation) {
        UploadedFile file = upload.file();
        boolean replicate = upload.query().replicate();
        if (replicate && file.head().expectedMd5().isEmpty()) return Optional.of(ofReplica(file));
        if (file.head().compressed()) return smallCompressedByClient(file);
        if (rotation.appliesTo(file)) return Optional.empty();
        if (replicate || !isCompressible(upload)) return Optional.of(unchanged(file));
        return file.bytes() <= SmallGzip.MAX_BYTES ? Optional.of(compressed(unchanged(file))) : Optional.empty();
    }

    /**
     * Prepares any file. Call from a virtual thread.
     *
     * @throws HttpException 400 if the MD5 does not match the one sent by the client, or data declared as gzip is not
     *     gzip
     */
    static PreparedFile of(NeedleUpload upload, UploadRotation rotation) throws IOException, InterruptedException {
        UploadedFile file = upload.file();
        boolean replicate = upload.query().replicate();
        if (replicate && file.head().expectedMd5().isEmpty()) return ofReplica(file);
        if (file.head().compressed()) return compressedByClient(file);
        PreparedFile plain = unchanged(file);
        // Length and MD5 are those of the received data, not of the rotated image.
        if (rotation.appliesTo(file)) {
            return rotation.apply(file)
                    .map(rotated -> new PreparedFile(
                            List.of(ByteBuffer.wrap(rotated.bytes())),
                            false,
                            plain.plainBytes,
                            plain.md5,
                            rotated.onClose()))
                    .orElse(plain);
        }
        return replicate || !isCompressible(upload) ? plain : compressed(plain);
    }

    /** Returns the file gzipped if that makes it smaller, otherwise unchanged. */
    private static PreparedFile compressed(PreparedFile plain) {
        Optional<List<ByteBuffer>> gzipped = plain.plainBytes <= SmallGzip.MAX_BYTES
                ? SmallGzip.compress(plain.data).map(List::of)
                : Gzip.compress(plain.data);
        return gzipped.map(data -> new PreparedFile(data, true, plain.plainBytes, plain.md5))
                .orElse(plain);
    }

    @Override
    public void close() {
        onClose.run();
    }

    /**
     * Prepares a file replicated from another server. The uncompressed length is not needed, so the data is not
     * inflated.
     */
    private static PreparedFile ofReplica(UploadedFile upload) {
        return new PreparedFile(upload.data(), upload.head().compressed(), upload.bytes(), "");
    }

    private static PreparedFile unchanged(UploadedFile upload) {
        return new PreparedFile(upload.data(), false, upload.bytes(), verifyMd5(upload, upload.data()));
    }

    private static boolean isCompressible(NeedleUpload upload) {
        if (upload.isEncodedForClients() || upload.file().bytes() < MIN_COMPRESS_BYTES) return false;
        String declaredType = upload.file().head().mime();
        String type =
                declaredType.isEmpty() ? ContentSniffer.sniff(upload.file().start(ContentSniffer.BYTES)) : declaredType;
        return Gzip.isCompressibleType(type);
    }

    /** Prepares a small client-compressed file. Returns empty if the data is large or not in the common gzip format. */
    private static Optional<PreparedFile> smallCompressedByClient(UploadedFile upload) {
        if (upload.bytes() > SmallGzip.MAX_BYTES) return Optional.empty();
        ByteBuf gzipped = Unpooled.wrappedBuffer(upload.data().toArray(ByteBuffer[]::new));
        Optional<ByteBuf> plain = SmallGzip.inflate(gzipped, UnpooledByteBufAllocator.DEFAULT);
        if (plain.isEmpty()) return Optional.empty();
        try {
            int bytes = plain.get().readableBytes();
            String md5 = verifyMd5(upload, List.of(plain.get().nioBuffer()));
            return Optional.of(new PreparedFile(upload.data(), true, bytes, md5));
        } finally {
            plain.get().release();
        }
    }

    /** Prepares a client-compressed file. The MD5 and length refer to the uncompressed data. */
    private static PreparedFile compressedByClient(UploadedFile upload) {
        MessageDigest digest = Md5.start();
        long plainBytes = 0;
        byte[] copy = new byte[COPY_BYTES];
        try (InputStream plain = new GZIPInputStream(upload.stream(), COPY_BYTES)) {
            for (int bytesRead = plain.read(copy); bytesRead >= 0; bytesRead = plain.read(copy)) {
                digest.update(copy, 0, bytesRead);
                plainBytes += bytesRead;
                if (plainBytes > Gzip.MAX_PLAIN_BYTES) {
                    throw new HttpException(
                            400,
                            "gzip data inflates to more than " + Gzip.MAX_PLAIN_BYTES
                                    + " bytes, which is too large for one file; split it");
                }
                // Let other virtual threads run.
                Thread.yield();
            }
        } catch (IOException e) {
            throw new HttpException(
                    400,
                    "Content-Encoding is gzip but the body is not valid gzip (" + e.getMessage()
                            + "); nothing was stored; remove the header or compress the body");
        }
        return new PreparedFile(upload.data(), true, plainBytes, verifyMd5(upload, digest.digest()));
    }

    private static String verifyMd5(UploadedFile upload, List<ByteBuffer> plain) {
        return upload.head().expectedMd5().isEmpty() ? "" : verifyMd5(upload, md5(plain));
    }

    private static String verifyMd5(UploadedFile upload, byte[] md5) {
        if (upload.head().expectedMd5().isEmpty()) return "";
        String found = Base64.getEncoder().encodeToString(md5);
        if (!found.equals(upload.head().expectedMd5())) {
            throw new HttpException(
                    400,
                    "Content-MD5 mismatch: expected " + upload.head().expectedMd5() + ", computed " + found
                            + "; retry the upload");
        }
        return found;
    }

    private static byte[] md5(List<ByteBuffer> data) {
        MessageDigest digest = Md5.start();
        for (ByteBuffer part : data) digest.update(part.duplicate());
        return digest.digest();
    }
}
