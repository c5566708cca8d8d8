package dev.kelpfs.filer.http;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.fs.EncryptedContentException;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.wire.filer.Entry;

/**
 * Validates requests that append to an existing file or overwrite a range of it. The file keeps its TTL, permissions
 * and encoding, so a request that specifies different values is rejected. Stateless.
 *
 * <p>Source: docs/protocol/filer-http.md, Storing a file.
 */
final class PartialWrites {
    private static final int PERMISSIONS = 0777;

    private PartialWrites() {}

    /**
     * Checks a partial write against the existing file.
     *
     * @throws HttpException 400 if the request specifies attributes that differ from the file's
     */
    static void require(Entry current, UploadMetadata file, UploadOptions options) {
        requirePlain(current);
        Ttl existing = Ttl.covering(Math.max(0, current.getAttributes().getTtlSec()));
        options.ttl()
                .filter(ttl -> !ttl.duration().equals(existing.duration()))
                .ifPresent(ttl -> reject(
                        "ttl",
                        existing.isNone() ? "none" : existing.toString(),
                        ttl.isNone() ? "none" : ttl.toString()));
        int permissions = current.getAttributes().getFileMode() & PERMISSIONS;
        options.mode()
                .filter(mode -> mode != permissions)
                .ifPresent(mode -> reject("mode", Integer.toOctalString(permissions), Integer.toOctalString(mode)));
        String encoding = encoding(current.getExtendedOrDefault(StoredHeaders.CONTENT_ENCODING, ByteString.EMPTY));
        String sent = encoding(file.headers().getOrDefault(StoredHeaders.CONTENT_ENCODING, ByteString.EMPTY));
        if (!sent.equalsIgnoreCase(encoding)) reject(StoredHeaders.CONTENT_ENCODING, encoding, sent);
    }

    /**
     * Checks that a file can be read or modified in part.
     *
     * @throws HttpException 403 if only an S3 client has its key
     */
    static void requirePlain(Entry file) {
        if (!EntryContent.needsCustomerKey(file)) return;
        throw new HttpException(403, "file is " + EncryptedContentException.REASON + "; nothing was changed");
    }

    private static String encoding(ByteString header) {
        return header.isEmpty() ? "none" : header.toStringUtf8();
    }

    private static void reject(String attribute, String existing, String sent) {
        throw new HttpException(
                400,
                "file has " + attribute + " " + existing + ", not " + sent
                        + ", and a partial write cannot change that; nothing was stored; omit " + attribute
                        + " or upload the whole file again");
    }
}
