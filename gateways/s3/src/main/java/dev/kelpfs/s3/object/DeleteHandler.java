package dev.kelpfs.s3.object;

import dev.kelpfs.filesystem.object.KeyLocation;
import dev.kelpfs.filesystem.object.ObjectLock;
import dev.kelpfs.filesystem.object.ObjectVersions;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.filesystem.object.VersionOrigin;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Handles DeleteObject, which deletes an object or permanently deletes one of its versions. Thread-safe. */
public final class DeleteHandler {
    private final ObjectTree objects;
    private final InstantSource clock;

    public DeleteHandler(ObjectTree objects, InstantSource clock) {
        this.objects = objects;
        this.clock = clock;
    }

    /**
     * The result of a delete.
     *
     * @param versionId the ID of the deleted version or the new delete marker; empty if the bucket is unversioned
     * @param isMarker whether that version is a delete marker
     */
    record Result(String versionId, boolean isMarker) {}

    public Response handle(S3Call call) throws IOException {
        Result result = ImportHeaders.isImport(call) && call.version().isEmpty()
                ? importMarker(call)
                : delete(call, call.key(), call.version(), current -> requireExpected(call, current));
        Response response = Response.of(204);
        if (!result.versionId.isEmpty()) response.header(ObjectHeaders.VERSION_HEADER, result.versionId);
        return result.isMarker ? response.header("x-amz-delete-marker", "true") : response;
    }

    private static void requireExpected(S3Call call, Optional<StoredObject> current) {
        Conditions.requireExpected(
                call.header("if-match"),
                call.header("x-amz-if-match-size"),
                call.header("x-amz-if-match-last-modified-time"),
                current);
        if (ImportHeaders.isImport(call)
                && !current.map(version -> VersionOrigin.isImported(version, ImportHeaders.source(call)))
                        .orElse(true))
            throw S3Error.PRECONDITION_FAILED.failure(
                    "an import deletes only versions that were imported from its source");
    }

    private Result importMarker(S3Call call) throws IOException {
        ObjectTree.requireWritable(call.key());
        Optional<VersionOrigin> origin = ImportHeaders.origin(call, clock.instant());
        Entry marker = ObjectVersions.marker(call.caller().account().id(), clock.instant());
        StoredObject stored = objects.files()
                .change(
                        List.of(objects.path(call.address())),
                        changes -> objects.put(changes, call.address(), marker, origin));
        return new Result(stored.versionId(), true);
    }

    /**
     * Deletes an object if it exists.
     *
     * @param version the version to delete, or empty for the latest, which in a versioned bucket creates a delete
     *     marker
     * @param check called with the version about to be deleted
     * @throws dev.kelpfs.s3.protocol.S3Exception AccessDenied if Object Lock protects the version
     */
    Result delete(S3Call call, String key, String version, ObjectWriter.Check check) throws IOException {
        ObjectAddress address = call.address().with(key);
        objects.requireBucket(address.bucket());
        ObjectTree.requireValidVersionId(version);
        if (KeyLocation.isReserved(key)) return new Result(version, false);
        boolean mayBypass = !version.isEmpty() && call.bypassesRetention(key);
        boolean[] isRemoved = new boolean[1];
        Result result = objects.files().change(List.of(objects.path(address)), changes -> {
            if (version.isEmpty()) {
                Optional<StoredObject> current = objects.find(changes, address);
                check.check(current);
                Optional<StoredObject> marker =
                        objects.delete(changes, address, call.caller().account().id());
                isRemoved[0] = current.isPresent() && marker.isEmpty();
                return new Result(marker.map(StoredObject::versionId).orElse(""), marker.isPresent());
            }
            Optional<StoredObject> current = objects.find(changes, address, version);
            check.check(current);
            isRemoved[0] = current.isPresent();
            if (current.isEmpty()) return new Result(version, false);
            ObjectLock.of(current.get().entry()).requireDeletable(clock.instant(), mayBypass);
            objects.deleteVersion(changes, address.bucket(), current.get());
            return new Result(version, current.get().isDeleteMarker());
        });
        if (isRemoved[0]) objects.removeEmptyFolders(address);
        return result;
    }
}
