package dev.kelpfs.volume.file;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.storage.volume.Volume;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.AsciiString;
import java.util.List;
import java.util.Optional;

/**
 * Rejects uploads whose options are unsupported or do not match the volume. (SeaweedFS ignores such options.)
 * Stateless.
 *
 * <p>Source: docs/protocol/volume-server.md, Uploading a file.
 */
final class UploadChecks {
    private static final int NOT_IMPLEMENTED = 501;
    private static final List<AsciiString> CONDITIONS =
            List.of(HttpHeaderNames.IF_MATCH, HttpHeaderNames.IF_NONE_MATCH, HttpHeaderNames.IF_UNMODIFIED_SINCE);

    private UploadChecks() {}

    /**
     * Rejects conditional requests.
     *
     * @throws HttpException 501 if the request has a precondition
     */
    static void requireNoConditions(Request request) {
        for (AsciiString condition : CONDITIONS) {
            if (request.headers().contains(condition)) {
                throw new HttpException(
                        NOT_IMPLEMENTED,
                        "volume servers support " + condition
                                + " only on reads; nothing was changed; use a filer for conditional writes");
            }
        }
    }

    /**
     * Validates the URL and headers of an upload.
     *
     * @throws HttpException 400 if it is a partial upload or its options do not match the volume
     */
    static void check(Request request, Optional<Volume> volume) {
        requireNoConditions(request);
        if (request.headers().contains(HttpHeaderNames.CONTENT_RANGE)) {
            throw new HttpException(
                    400,
                    "Content-Range: volume servers store whole files only; nothing was stored;"
                            + " use a filer for partial writes (?offset=)");
        }
        if (volume.isEmpty() || request.rawQuery().isEmpty()) return;
        request.parameter("collection")
                .filter(name -> !name.isEmpty()
                        && !name.equals(volume.get().collection().text()))
                .ifPresent(name -> reject(
                        volume.get(),
                        "collection",
                        name,
                        volume.get().collection().text()));
        request.parameter("replication")
                .filter(name ->
                        !name.isEmpty() && !isPlacement(name, volume.get().placement()))
                .ifPresent(name -> reject(
                        volume.get(),
                        "replication",
                        name,
                        volume.get().placement().toString()));
    }

    /**
     * Checks that the file's TTL does not exceed the volume's, since all files are deleted when a volume expires.
     *
     * @throws HttpException 400 if the file would expire prematurely
     */
    static void requireTtlWithinVolumeTtl(Request request, UploadQuery query, Volume volume) {
        Ttl limit = volume.ttl();
        boolean neverExpires =
                query.ttl().isNone() && !request.parameter("ttl").orElse("").isEmpty();
        if (limit.isNone() || (!neverExpires && query.ttl().duration().compareTo(limit.duration()) <= 0)) return;
        String hint = neverExpires
                ? "unlimited; nothing was stored; request a file id without a TTL from a master"
                : query.ttl() + "; nothing was stored; request a matching file id from a master: /dir/assign?ttl="
                        + query.ttl();
        throw new HttpException(
                400,
                "volume " + volume.id() + " and all its files expire after " + limit + ", but the requested TTL is "
                        + hint);
    }

    private static boolean isPlacement(String text, ReplicaPlacement placement) {
        try {
            return ReplicaPlacement.parse(text).equals(placement);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static void reject(Volume volume, String parameter, String requested, String actual) {
        throw new HttpException(
                400,
                "volume " + volume.id() + " has " + parameter + " \"" + actual + "\", not \"" + requested
                        + "\"; nothing was stored; request a matching file id from a master: /dir/assign?" + parameter
                        + "=" + requested);
    }

    /**
     * Validates an empty upload. Empty files are stored without metadata or TTL.
     *
     * @throws HttpException 400 if the upload has metadata or a per-file TTL
     */
    static void checkEmpty(NeedleUpload upload) {
        if (upload.hasMetadata()) {
            throw new HttpException(
                    400,
                    "an empty file cannot have Seaweed-, Content-Encoding or Content-Language headers;"
                            + " nothing was stored; remove them or send at least one byte");
        }
        boolean expires = upload.query().ttl().isNone()
                || upload.volume().filter(volume -> volume.ttl().isNone()).isEmpty();
        if (!expires) {
            throw new HttpException(
                    400,
                    "an empty file can only expire with its volume; nothing was stored;"
                            + " request a file id with this TTL from a master: /dir/assign?ttl="
                            + upload.query().ttl());
        }
    }
}
