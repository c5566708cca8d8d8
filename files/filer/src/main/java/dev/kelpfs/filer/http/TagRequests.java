package dev.kelpfs.filer.http;

import com.google.protobuf.ByteString;
import dev.kelpfs.content.upload.UserMetadata;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.bucket.BucketFiles;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.namespace.EntryEdit;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Adds and removes the {@code Seaweed-} headers of a file or directory without touching its content.
 *
 * <p>Source: docs/protocol/filer-http.md, Tags.
 */
final class TagRequests {
    static final String PARAMETER = "tagging";

    private final BucketFiles namespace;

    TagRequests(BucketFiles namespace) {
        this.namespace = namespace;
    }

    Response put(Request request) throws IOException {
        Map<String, ByteString> tags = StoredHeaders.tags(request);
        if (tags.isEmpty()) throw new HttpException(400, "no tags to set: no header starts with Seaweed-");
        for (String name : tags.keySet()) {
            if (StoredHeaders.isTag(name)) continue;
            throw new HttpException(400, name + " is reserved for S3 gateways; nothing was changed");
        }
        edit(request, entry -> entry.toBuilder().putAllExtended(tags).build());
        return Response.of(202);
    }

    /** Removes the tags listed in the parameter, or all tags if it is empty. */
    Response delete(Request request) throws IOException {
        List<String> requestedTags = Arrays.stream(
                        request.parameter(PARAMETER).orElse("").split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .map(name -> UserMetadata.canonicalName("Seaweed-" + name))
                .toList();
        boolean changed = edit(request, entry -> {
            Set<String> removed = entry.getExtendedMap().keySet().stream()
                    .filter(StoredHeaders::isTag)
                    .filter(name -> requestedTags.isEmpty() || requestedTags.contains(UserMetadata.canonicalName(name)))
                    .collect(Collectors.toSet());
            if (removed.isEmpty()) return entry;
            Entry.Builder next = entry.toBuilder();
            removed.forEach(next::removeExtended);
            return next.build();
        });
        return Response.of(changed ? 202 : 200);
    }

    /** Transforms an existing entry. */
    @FunctionalInterface
    private interface Change {
        Entry of(Entry entry);
    }

    /**
     * Applies a change to the entry.
     *
     * @return false if nothing changed
     */
    private boolean edit(Request request, Change change) throws IOException {
        EntryPath path = RequestPath.of(request).path();
        EntryEdit edit =
                current -> change.of(current.orElseThrow(() -> new NamespaceException(Reason.NOT_FOUND, path)));
        try {
            return namespace
                    .edit(path, edit, WriteOptions.DEFAULT.onlyIf(RequestConditions.of(request, path)))
                    .event()
                    .isPresent();
        } catch (NamespaceException e) {
            throw FilerErrors.of(e);
        }
    }
}
