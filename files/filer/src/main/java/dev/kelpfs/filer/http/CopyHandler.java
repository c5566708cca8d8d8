package dev.kelpfs.filer.http;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.chunks.WrittenContent;
import dev.kelpfs.content.BooleanParameter;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.ContentAttributes;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.bucket.BucketFiles;
import dev.kelpfs.filesystem.data.FileWriter;
import dev.kelpfs.filesystem.remote.RemoteFiles;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.Precondition;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Copies a file and its data: {@code POST /copy?cp.from=/file}.
 *
 * <p>Source: docs/protocol/filer-http.md, Copying.
 */
final class CopyHandler {
    static final String FROM = "cp.from";

    private final BucketFiles namespace;

    private final RemoteFiles remote;
    private final FileWriter files;
    private final FileWrites writes;
    private final CopyRequests requests;
    private final InstantSource clock;

    CopyHandler(
            BucketFiles namespace,
            RemoteFiles remote,
            FileWriter files,
            FileWrites writes,
            CopyRequests requests,
            InstantSource clock) {
        this.namespace = namespace;

        this.remote = remote;
        this.files = files;
        this.writes = writes;
        this.requests = requests;
        this.clock = clock;
    }

    Response copy(Request request) throws IOException {
        String id = request.parameter("copy.requestId").orElse("");
        if (!requests.isDone(id, request.rawTarget())) {
            copyNow(request);
            requests.done(id, request.rawTarget());
        }
        Response response = Response.of(204).header("X-SeaweedFS-Copy-Committed", "true");
        return id.isEmpty() ? response : response.header("X-SeaweedFS-Copy-Request-ID", id);
    }

    private void copyNow(Request request) throws IOException {
        EntryPath from = MoveHandler.source(request, FROM);
        Entry source = namespace
                .find(from)
                .orElseThrow(() -> new HttpException(400, "source file " + from + " does not exist"));
        boolean isOnlyDirectory = EntryMode.isDirectory(source) && !FileReads.hasData(source);
        if (isOnlyDirectory) throw new HttpException(400, from + " is a directory; only files can be copied");
        PartialWrites.requirePlain(source);
        requireSame(request, "copy.src", Optional.of(source));
        RequestPath target = RequestPath.of(request);
        EntryPath to = writes.isDirectory(target) ? target.child(from.name()) : target.path();
        if (to.equals(from)) throw new HttpException(400, "cannot copy " + from + " onto itself");
        boolean overwrites = BooleanParameter.of(request, "overwrite").orElse(false);
        boolean dataOnly = BooleanParameter.of(request, "dataOnly").orElse(false);
        Precondition mayReplace = RequestConditions.of(request, to).and(current -> {
            requireSame(request, "copy.dst", current);
            if (current.isEmpty() || overwrites) return;
            throw new NamespaceException(Reason.ALREADY_EXISTS, to + "; use overwrite=true to replace it");
        });
        try {
            // Check the precondition before copying the data; it is checked again when the entry is written.
            mayReplace.check(namespace.find(to));
            store(from, remote.ensureLocal(from, source), to, dataOnly, mayReplace);
        } catch (NamespaceException e) {
            throw FilerErrors.ofMove(e);
        }
    }

    private void store(EntryPath from, Entry source, EntryPath to, boolean dataOnly, Precondition mayReplace)
            throws IOException, NamespaceException {
        writes.requireWritable(to);
        Optional<Entry> replaced = dataOnly ? namespace.find(to) : Optional.empty();
        int ttlSeconds = replaced.isPresent()
                ? replaced.get().getAttributes().getTtlSec()
                : namespace.stored().explicitTtlSeconds(from, source);
        // An entry without a TTL inherits the TTL of the path rules, and its data must expire along with it.
        Ttl ttl = ttlSeconds > 0 ? Ttl.covering(ttlSeconds) : namespace.stored().dataTtl(to);
        long bytes = EntryContent.size(source);
        WriteSpec spec = WriteSpec.of(source.getAttributes().getMime(), bytes)
                .withTtl(ttl)
                .with(WriteSpec.Inlining.ALLOWED);
        try (InputStream content = open(source, bytes)) {
            files.write(
                    to,
                    content,
                    spec,
                    copy -> copy,
                    copy -> namespace.edit(
                            to,
                            current -> {
                                Entry next = entry(source, copy, dataOnly ? current : Optional.empty(), ttlSeconds);
                                // The data must not expire before the entry.
                                if (next.getAttributes().getTtlSec() == ttlSeconds) return next;
                                throw new NamespaceException(
                                        Reason.BUSY, to + " was replaced concurrently; retry the request");
                            },
                            WriteOptions.DEFAULT.complete().onlyIf(mayReplace)));
        }
    }

    private InputStream open(Entry source, long bytes) throws NamespaceException, IOException {
        boolean isInline = !source.getContent().isEmpty() && source.getChunksCount() == 0;
        return isInline
                ? namespace.inlineContent(source).newInput()
                : namespace.content(source).open(0, bytes);
    }

    /**
     * Builds the entry of the copy.
     *
     * @param replaced the replaced entry, whose owner, permissions and headers are retained; empty to take them from
     *     the source
     */
    private Entry entry(Entry source, WrittenContent copy, Optional<Entry> replaced, int ttlSeconds) {
        Instant now = clock.instant();
        Entry template = replaced.orElse(source);
        FuseAttributes.Builder attributes = template.getAttributes().toBuilder()
                .setMime(source.getAttributes().getMime())
                .setMd5(copy.md5())
                .setFileSize(copy.bytes())
                .setCrtime(now.getEpochSecond())
                .setMtime(now.getEpochSecond())
                .setMtimeNs(now.getNano())
                .setCtime(now.getEpochSecond())
                .setCtimeNs(now.getNano());
        if (template.getHardLinkId().isEmpty() || replaced.isEmpty()) attributes.clearInode();
        if (replaced.isEmpty()) attributes.setTtlSec(ttlSeconds);
        // A source file that has child entries is also a directory. Clear the directory bits, because the copy is a
        // plain file.
        if (replaced.isEmpty() && EntryMode.isDirectory(source)) {
            attributes.setFileMode(attributes.getFileMode() & ~(EntryMode.DIRECTORY | EntryMode.SEARCHABLE));
        }
        Map<String, ByteString> headers =
                new HashMap<>(replaced.isPresent() ? template.getExtendedMap() : ContentAttributes.ofCopy(source));

        // Content-Encoding describes the data, so take it from the source even if the other headers come from the
        // replaced file.
        headers.remove(StoredHeaders.CONTENT_ENCODING);
        if (source.containsExtended(StoredHeaders.CONTENT_ENCODING)) {
            headers.put(StoredHeaders.CONTENT_ENCODING, source.getExtendedOrThrow(StoredHeaders.CONTENT_ENCODING));
        }
        Entry.Builder next = Entry.newBuilder().putAllExtended(headers);
        ContentAttributes.withoutVersion(next);
        return next.setAttributes(attributes)
                .addAllChunks(copy.chunks())
                .setContent(copy.inline())
                .build();
    }

    /** Fails if the file's inode, modification time or size does not match the request's preconditions. */
    private static void requireSame(Request request, String prefix, Optional<Entry> found) {
        require(request, prefix + "Inode", found, entry -> entry.getAttributes().getInode());
        require(request, prefix + "Mtime", found, entry -> entry.getAttributes().getMtime());
        require(request, prefix + "Size", found, EntryContent::size);
    }

    private static void require(Request request, String parameter, Optional<Entry> found, ToLongFunction<Entry> value) {
        String expected = request.parameter(parameter).orElse("");
        if (expected.isEmpty()) return;
        boolean same = found.isPresent()
                && Long.toUnsignedString(value.applyAsLong(found.get())).equals(expected);
        if (!same) throw new HttpException(412, parameter + " does not match " + expected);
    }
}
