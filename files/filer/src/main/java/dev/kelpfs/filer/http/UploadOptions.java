package dev.kelpfs.filer.http;

import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.chunks.WriteSpec.Inlining;
import dev.kelpfs.chunks.WriteSpec.Place;
import dev.kelpfs.content.BooleanParameter;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Query;
import dev.kelpfs.http.Request;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The query parameters of an upload.
 *
 * @param place data placement; empty strings defer to the path rules
 * @param ttl the file's TTL; empty defers to the path rules
 * @param isSynced whether the file is synced before it is acknowledged; empty defers to the path rules
 * @param isInline whether the content is stored in the entry
 * @param chunkBytes the maximum chunk size
 * @param mode the file's permissions; empty for {@link #DEFAULT_MODE}
 * @param appends whether the content is appended
 * @param offset offset of the content in the file; 0 replaces the file
 * @param overwrites whether an existing file may be replaced or modified
 */
record UploadOptions(
        Place place,
        Optional<Ttl> ttl,
        Optional<Boolean> isSynced,
        boolean isInline,
        int chunkBytes,
        Optional<Integer> mode,
        boolean appends,
        long offset,
        boolean overwrites) {
    private static final int DEFAULT_MODE = 0660;
    private static final int MAX_MODE = 0777;
    /** Maximum write offset (1 EiB), chosen so that size arithmetic cannot overflow. */
    private static final long MAX_OFFSET = 1L << 60;

    private static final int MEBIBYTE = 1 << 20;
    /** Maximum chunk size in MiB. Chunks are buffered in memory during an upload. */
    private static final int MAX_CHUNK_MEBIBYTES = 64;

    /**
     * Parses the parameters of a request.
     *
     * @param defaultChunkBytes the default chunk size
     * @throws HttpException 400 if a parameter is invalid
     */
    static UploadOptions of(Request request, int defaultChunkBytes) {
        Query query = request.query();
        boolean appends = isAppend(text(query, "op"));
        OptionalLong offset = offset(text(query, "offset"));
        if (appends && offset.orElse(0) > 0)
            throw new HttpException(400, "op=append and offset are mutually exclusive");
        Place place = new Place(
                text(query, "collection"),
                text(query, "replication"),
                text(query, "disk"),
                text(query, "dataCenter"),
                text(query, "rack"),
                text(query, "dataNode"));
        boolean isInline = BooleanParameter.of(request, "saveInside").orElse(false);
        if (isInline && !place.equals(Place.ANY)) {
            throw new HttpException(
                    400,
                    "saveInside stores the content in the metadata store and cannot be combined with placement"
                            + " parameters; nothing was stored; omit one or the other");
        }
        return new UploadOptions(
                place,
                ttl(text(query, "ttl")),
                BooleanParameter.of(request, "fsync"),
                isInline,
                chunkBytes(text(query, "maxMB"), defaultChunkBytes),
                mode(text(query, "mode")),
                appends,
                offset.orElse(0),
                BooleanParameter.of(request, "overwrite").orElse(true));
    }

    /** Returns the options for a whole-file upload without query parameters. */
    static UploadOptions defaults(int chunkBytes, Ttl ttl) {
        return new UploadOptions(
                Place.ANY, Optional.of(ttl), Optional.empty(), false, chunkBytes, Optional.empty(), false, 0, true);
    }

    /** Returns these options for an append, which is never stored inline. */
    UploadOptions appending() {
        return from(0);
    }

    /** Returns these options for a write at an offset, which is never stored inline. */
    UploadOptions from(long start) {
        return new UploadOptions(place, ttl, isSynced, false, chunkBytes, mode, true, start, overwrites);
    }

    UploadOptions withMode(int permissions) {
        return new UploadOptions(
                place, ttl, isSynced, isInline, chunkBytes, Optional.of(permissions), appends, offset, overwrites);
    }

    UploadOptions withTtl(Ttl time) {
        return new UploadOptions(
                place, Optional.of(time), isSynced, isInline, chunkBytes, mode, appends, offset, overwrites);
    }

    /**
     * Returns the {@link WriteSpec} for these options.
     *
     * @param expectedBytes the maximum content length, or -1 if unknown
     */
    WriteSpec writeSpec(String mime, long expectedBytes) {
        WriteSpec writeSpec = WriteSpec.of(mime, expectedBytes)
                .at(offset)
                .placed(place)
                .withSync(isSynced)
                .withChunksOf(chunkBytes)
                .with(isPartial() ? Inlining.NONE : isInline ? Inlining.WANTED : Inlining.ALLOWED);
        return ttl.map(writeSpec::withTtl).orElse(writeSpec);
    }

    /** Returns whether this is a partial write that keeps some of the existing content. */
    boolean isPartial() {
        return appends || offset > 0;
    }

    int permissions() {
        return mode.orElse(DEFAULT_MODE);
    }

    /** Returns the permissions for a new directory. */
    int directoryPermissions() {
        return mode.orElse(DEFAULT_MODE | EntryMode.SEARCHABLE);
    }

    /** Returns the TTL in seconds, or 0 if the request has none. */
    int ttlSeconds() {
        return ttl.map(time -> (int) Math.min(Integer.MAX_VALUE, time.duration().toSeconds()))
                .orElse(0);
    }

    private static String text(Query query, String name) {
        return query.first(name).orElse("");
    }

    private static Optional<Ttl> ttl(String text) {
        if (text.isEmpty()) return Optional.empty();
        try {
            Ttl ttl = Ttl.parse(text);
            if (ttl.duration().toSeconds() <= Integer.MAX_VALUE) return Optional.of(ttl);
        } catch (IllegalArgumentException e) {
            throw new HttpException(400, String.valueOf(e.getMessage()));
        }
        throw new HttpException(
                400, "ttl must be at most 68 years, got \"" + text + "\"; omit it to keep the file indefinitely");
    }

    /** Parses {@code op} strictly, because a mistyped {@code append} would replace the whole file. */
    private static boolean isAppend(String operation) {
        if (operation.isEmpty()) return false;
        if (operation.equals("append")) return true;
        throw new HttpException(400, "op must be append or omitted, got \"" + operation + "\"");
    }

    private static OptionalLong offset(String text) {
        if (text.isEmpty()) return OptionalLong.empty();
        try {
            long offset = Long.parseLong(text);
            if (offset >= 0 && offset <= MAX_OFFSET) return OptionalLong.of(offset);
        } catch (NumberFormatException e) {
            // Fall through to the error below.
        }
        throw new HttpException(
                400, "offset must be a number of bytes from 0 to " + MAX_OFFSET + ", got \"" + text + "\"");
    }

    private static int chunkBytes(String text, int defaultBytes) {
        try {
            int mebibytes = text.isEmpty() ? 0 : Integer.parseInt(text);
            if (mebibytes == 0) return defaultBytes;
            if (mebibytes > 0) return Math.min(mebibytes, MAX_CHUNK_MEBIBYTES) * MEBIBYTE;
        } catch (NumberFormatException e) {
            // Fall through to the error below.
        }
        throw new HttpException(400, "maxMB must be a chunk size in MiB, got \"" + text + "\"");
    }

    /** Parses an octal mode, as in {@code chmod}. */
    private static Optional<Integer> mode(String text) {
        if (text.isEmpty()) return Optional.empty();
        try {
            int mode = Integer.parseInt(text, 8);
            if (mode >= 0 && mode <= MAX_MODE) return Optional.of(mode);
        } catch (NumberFormatException e) {
            // Fall through to the error below.
        }
        throw new HttpException(400, "mode must be an octal number from 0 to 777, got \"" + text + "\"");
    }
}
