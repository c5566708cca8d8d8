package dev.kelpfs.filer.http;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonText;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.RemoteEntry;
import java.time.Instant;
import java.util.Base64;
import java.util.TreeMap;

/**
 * Serializes an entry as JSON. Numbers are written as JSON numbers, and bytes as Base64 or null. Stateless.
 *
 * <p>Source: docs/protocol/filer-http.md, Entries in JSON.
 */
final class EntryJson {
    /** The first second of year 1 and the last second of year 9999. */
    private static final long MIN_EPOCH_SECOND = -62_135_596_800L;

    private static final long MAX_EPOCH_SECOND = 253_402_300_799L;

    private EntryJson() {}

    /**
     * Serializes an entry.
     *
     * @param entry may have chunk ids in either form
     */
    static JsonObject of(EntryPath path, Entry entry) {
        FuseAttributes attributes = entry.getAttributes();
        JsonObject json = new JsonObject()
                .put("FullPath", path.toString())
                .put("Mtime", time(attributes.getMtime(), attributes.getMtimeNs()))
                .put("Crtime", time(attributes.getCrtime(), 0))
                .put("Ctime", time(attributes.getCtime(), attributes.getCtimeNs()))
                .put("Atime", time(attributes.getAtime(), attributes.getAtimeNs()))
                .put("Mode", Integer.toUnsignedLong(attributes.getFileMode()))
                .put("Uid", Integer.toUnsignedLong(attributes.getUid()))
                .put("Gid", Integer.toUnsignedLong(attributes.getGid()))
                .put("Mime", attributes.getMime())
                .put("TtlSec", attributes.getTtlSec())
                .put("UserName", attributes.getUserName())
                .raw(
                        "GroupNames",
                        JsonText.arrayOrNull(attributes.getGroupNameList().stream()
                                .map(JsonText::quote)
                                .toList()))
                .put("SymlinkTarget", attributes.getSymlinkTarget())
                .raw("Md5", base64OrNull(attributes.getMd5()))
                .put("FileSize", EntryContent.size(entry))
                .put("Rdev", Integer.toUnsignedLong(attributes.getRdev()))
                .raw("Inode", Long.toUnsignedString(attributes.getInode()))
                .raw("Extended", extended(entry));
        if (entry.getChunksCount() > 0) {
            json.raw(
                    "chunks",
                    JsonText.array(ChunkIds.withText(entry).getChunksList().stream()
                            .map(EntryJson::chunk)
                            .toList()));
        }
        return json.raw("HardLinkId", base64OrNull(entry.getHardLinkId()))
                .put("HardLinkCounter", entry.getHardLinkCounter())
                .raw("Content", base64OrNull(entry.getContent()))
                .raw("Remote", entry.hasRemoteEntry() ? remote(entry.getRemoteEntry()) : "null")
                .put("Quota", entry.getQuota())
                .put("WORMEnforcedAtTsNs", entry.getWormEnforcedAtTsNs());
    }

    private static String extended(Entry entry) {
        if (entry.getExtendedCount() == 0) return "null";
        JsonObject json = new JsonObject();
        new TreeMap<>(entry.getExtendedMap()).forEach((name, value) -> json.put(name, base64(value)));
        return json.toString();
    }

    /** Serializes a chunk, omitting empty and zero fields. */
    private static String chunk(FileChunk chunk) {
        JsonObject json =
                new JsonObject().putIfPresent("file_id", chunk.getFileId()).putIfPresent("offset", chunk.getOffset());
        if (chunk.getSize() != 0) json.raw("size", Long.toUnsignedString(chunk.getSize()));
        json.putIfPresent("modified_ts_ns", chunk.getModifiedTsNs())
                .putIfPresent("e_tag", chunk.getETag())
                .putIfPresent("source_file_id", chunk.getSourceFileId());
        if (chunk.hasFid()) {
            json.raw(
                    "fid",
                    JsonObject.of(id -> id.put(
                                    "volume_id",
                                    Integer.toUnsignedLong(chunk.getFid().getVolumeId()))
                            .raw(
                                    "file_key",
                                    Long.toUnsignedString(chunk.getFid().getFileKey()))
                            .put("cookie", Integer.toUnsignedLong(chunk.getFid().getCookie()))));
        }
        json.putIfPresent("cipher_key", base64(chunk.getCipherKey()));
        if (chunk.getIsCompressed()) json.put("is_compressed", true);
        if (chunk.getIsChunkManifest()) json.put("is_chunk_manifest", true);
        return json.putIfPresent("sse_type", chunk.getSseTypeValue())
                .putIfPresent("sse_metadata", base64(chunk.getSseMetadata()))
                .toString();
    }

    private static String remote(RemoteEntry remote) {
        return JsonObject.of(json -> json.putIfPresent("storage_name", remote.getStorageName())
                .putIfPresent("last_local_sync_ts_ns", remote.getLastLocalSyncTsNs())
                .putIfPresent("remote_e_tag", remote.getRemoteETag())
                .putIfPresent("remote_mtime", remote.getRemoteMtime())
                .putIfPresent("remote_size", remote.getRemoteSize()));
    }

    /**
     * Formats a timestamp. The value is clamped, because the format allows only four-digit years and clients may have
     * stored out-of-range times.
     */
    private static String time(long seconds, int nanos) {
        return Instant.ofEpochSecond(Math.clamp(seconds, MIN_EPOCH_SECOND, MAX_EPOCH_SECOND), nanos)
                .toString();
    }

    private static String base64(ByteString bytes) {
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    private static String base64OrNull(ByteString bytes) {
        return bytes.isEmpty() ? "null" : "\"" + base64(bytes) + "\"";
    }
}
