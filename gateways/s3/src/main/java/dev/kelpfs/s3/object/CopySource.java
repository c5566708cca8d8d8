package dev.kelpfs.s3.object;

import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.http.PercentCoding;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.S3Exception;
import java.io.IOException;
import java.util.Optional;

/** Finds the source object of a copy. */
public final class CopySource {
    private static final String HEADER = "x-amz-copy-source";
    private static final String VERSION = "?versionId=";

    private CopySource() {}

    /**
     * Returns the ID of the version to copy, which is an empty string for the latest, or an empty optional if the
     * request is not a copy.
     */
    public static Optional<String> version(Request request) {
        return request.header(HEADER).map(text -> {
            int version = text.indexOf(VERSION);
            return version < 0 ? "" : text.substring(version + VERSION.length());
        });
    }

    /**
     * Parses the percent-encoded copy source {@code [/]bucket/key}, optionally followed by a version. As on AWS, a plus
     * sign decodes to a space. If no such object exists, the plus sign is taken literally, because some clients do not
     * escape it.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if the header is invalid
     */
    static ObjectAddress address(S3Call call, ObjectTree objects) throws IOException {
        String text = call.header(HEADER);
        int version = text.indexOf(VERSION);
        String path = version < 0 ? text : text.substring(0, version);
        ObjectAddress sent = ObjectAddress.of(decoded(HEADER, path));
        if (!sent.hasBucket() || !sent.hasKey()) {
            throw S3Error.INVALID_ARGUMENT.failure(
                    "Copy Source must mention the source bucket and key: sourcebucket/sourcekey");
        }
        if (path.indexOf('+') < 0) return sent;
        ObjectAddress spaced = ObjectAddress.of(decoded(HEADER, path.replace('+', ' ')));
        return objects.find(spaced, version(call.request()).orElse("")).isPresent() ? spaced : sent;
    }

    /**
     * Decodes the path in a header.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception InvalidArgument
     */
    static String decoded(String header, String path) {
        return PercentCoding.decodePath(path)
                .orElseThrow(() -> S3Error.INVALID_ARGUMENT.failure(
                        header + " contains a % that is not followed by two hex digits"));
    }

    /** Returns the source object after checking the caller's permission and the conditions. */
    public static StoredObject require(S3Call call, ObjectTree objects) throws IOException {
        ObjectAddress address = address(call, objects);
        String version = version(call.request()).orElse("");
        S3Operation operation = S3Operation.GET_OBJECT.ofVersion(version);
        if (!call.permissions().allow(operation, address.bucket(), address.key()))
            throw S3Error.ACCESS_DENIED.failure();
        StoredObject source = find(objects, address, version);
        Conditions.requireSource(call.request(), source, HEADER);
        return objects.withContent(address.bucket(), source);
    }

    private static StoredObject find(ObjectTree objects, ObjectAddress address, String version) throws IOException {
        try {
            return objects.require(address, version);
        } catch (S3Exception e) {
            if (e.error() != S3Error.METHOD_NOT_ALLOWED) throw e;
            throw S3Error.INVALID_REQUEST.failure(
                    "The source of a copy request may not specifically refer to a delete marker by version id.");
        }
    }

    /** Adds the header that identifies the copied version. */
    public static Response describe(Response response, StoredObject source) {
        return source.versionId().isEmpty()
                ? response
                : response.header("x-amz-copy-source-version-id", source.versionId());
    }
}
