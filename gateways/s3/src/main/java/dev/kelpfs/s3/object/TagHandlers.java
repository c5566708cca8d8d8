package dev.kelpfs.s3.object;

import com.google.protobuf.ByteString;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Map;

/** Handlers for object tagging. Thread-safe. */
public final class TagHandlers {
    private final ObjectTree objects;

    public TagHandlers(ObjectTree objects) {
        this.objects = objects;
    }

    public Response get(S3Call call) throws IOException {
        StoredObject object = objects.require(call.address(), call.version());
        return ObjectHeaders.describeVersion(
                object, XmlResponses.of(ObjectTags.document(object.entry().getExtendedMap())));
    }

    public Response put(S3Call call) throws IOException {
        StoredObject changed = replace(call, ObjectTags.ofDocument(call.document()));
        return ObjectHeaders.describeVersion(changed, Response.of(200));
    }

    public Response delete(S3Call call) throws IOException {
        StoredObject changed = replace(call, Map.of());
        return ObjectHeaders.describeVersion(changed, Response.of(204));
    }

    private StoredObject replace(S3Call call, Map<String, ByteString> tags) throws IOException {
        return objects.edit(call.address(), call.version(), current -> {
            Entry.Builder tagged = current.toBuilder();
            current.getExtendedMap().keySet().stream()
                    .filter(name -> name.startsWith(ObjectTags.PREFIX))
                    .forEach(tagged::removeExtended);
            return tagged.putAllExtended(tags).build();
        });
    }
}
