package dev.kelpfs.storage.files;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.io.JsonStringEncoder;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads and writes volume info files, in the JSON format produced by SeaweedFS's protobuf library.
 *
 * <p>The reader accepts numbers or strings for 64-bit fields, camel and snake case, two field names from an older
 * schema, any whitespace, and missing or unknown fields. It rejects a file that both has an unknown field and lacks a
 * known field: writers always emit every field they know, so this indicates a corrupted field name. The writer emits
 * exactly the known fields, in a fixed order, because SeaweedFS rejects unknown fields.
 *
 * <p>Source: docs/protocol/disk-format.md, Volume info.
 */
public final class VolumeInfoFile {
    private static final int MAX_BYTES = 1 << 20;
    private static final int MAX_NAMES_CHARACTERS = 200;
    private static final JsonFactory JSON = new JsonFactory();

    /** The known field names. Writers always emit every field they know, even with a default value. */
    private static final Set<String> KNOWN_FIELDS = Set.of(
            "files",
            "version",
            "replication",
            "bytesOffset",
            "datFileSize",
            "expireAtSec",
            "readOnly",
            "ecShardConfig",
            "readOnlyCanDelete");

    private static final Map<String, String> ALIASES = Map.ofEntries(
            Map.entry("bytes_offset", "bytesOffset"), Map.entry("BytesOffset", "bytesOffset"),
            Map.entry("dat_file_size", "datFileSize"), Map.entry("expire_at_sec", "expireAtSec"),
            Map.entry("DestroyTime", "expireAtSec"), Map.entry("destroyTime", "expireAtSec"),
            Map.entry("destroy_time", "expireAtSec"), Map.entry("read_only", "readOnly"),
            Map.entry("read_only_can_delete", "readOnlyCanDelete"), Map.entry("ec_shard_config", "ecShardConfig"));

    /**
     * Single-entry cache of the last parsed file, preloaded with the content for a new volume. Most info files on a
     * server are identical, so starting with thousands of volumes needs very little parsing.
     */
    private static volatile Parsed last = Parsed.ofNewVolume();

    private record Parsed(byte[] json, VolumeInfo info) {
        static Parsed ofNewVolume() {
            VolumeInfo info = VolumeInfo.fresh(RecordVersion.CURRENT, 0);
            return new Parsed(format(info).getBytes(StandardCharsets.UTF_8), info);
        }
    }

    private VolumeInfoFile() {}

    /**
     * Reads a volume info file.
     *
     * @return empty if the file is missing or empty
     * @throws CorruptVolumeInfoException if it cannot be parsed
     */
    public static Optional<VolumeInfo> read(Disk disk, Path path) throws IOException {
        try (DiskFile file = disk.open(path, Open.READ)) {
            long size = file.size();
            if (size == 0) return Optional.empty();
            if (size > MAX_BYTES)
                throw new CorruptVolumeInfoException(path, "file is unexpectedly large (" + size + " bytes)", null);
            ByteBuffer text = ByteBuffer.allocate((int) size);
            RecordReader.readFully(file, path, text, 0, 0);
            Parsed cached = last;
            if (!Arrays.equals(cached.json, text.array())) {
                cached = new Parsed(text.array(), parse(text.array(), path));
                last = cached;
            }
            return Optional.of(cached.info);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /**
     * Parses volume info JSON.
     *
     * @param path used in error messages
     */
    public static VolumeInfo parse(byte[] json, Path path) throws CorruptVolumeInfoException {
        try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), json)) {
            if (in.nextToken() != JsonToken.START_OBJECT)
                throw new CorruptVolumeInfoException(path, "not a JSON object", null);
            Members members = new Members();
            while (in.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = in.currentName();
                in.nextToken();
                members.accept(name, in);
                in.skipChildren();
            }
            members.checkFieldNames(path);
            return members.info();
        } catch (JacksonException | NumberFormatException e) {
            throw new CorruptVolumeInfoException(
                    path, String.valueOf(e.getMessage()).lines().findFirst().orElse(""), e);
        }
    }

    /** Replaces the file atomically and durably. */
    public static void write(Disk disk, Path path, VolumeInfo info) throws IOException {
        disk.replace(path, StandardCharsets.UTF_8.encode(format(info)));
    }

    /** Formats the info as JSON. */
    public static String format(VolumeInfo info) {
        // Concatenate manually, because String.format would load the locale's decimal symbols on every startup.
        return String.join(
                        ",",
                        "{" + member("files", files(info.tierObject())),
                        member("version", info.version()),
                        member("replication", quoted(info.replication())),
                        member("bytesOffset", info.offsetBytes()),
                        member("datFileSize", quoted(info.datFileBytes())),
                        member("expireAtSec", quoted(info.expireAtEpochSeconds())),
                        member("readOnly", info.readOnly()),
                        member("ecShardConfig", coding(info.coding())))
                // SeaweedFS 4.18 ignores a file with this field, and would then not find the data of a tiered volume.
                + (info.tierObject() == null || info.readOnlyCanDelete()
                        ? "," + member("readOnlyCanDelete", info.readOnlyCanDelete())
                        : "")
                + "\n}";
    }

    private static String files(@Nullable TierObject object) {
        if (object == null) return "[]";
        String members = String.join(
                ",",
                member("backendType", quoted(object.backendType())),
                member("backendId", quoted(object.backendId())),
                member(
                        "key",
                        quoted(String.valueOf(JsonStringEncoder.getInstance().quoteAsCharArray(object.key())))),
                member("offset", quoted(0)),
                member("fileSize", quoted(object.bytes())),
                member("modifiedTime", quoted(object.modifiedEpochSeconds())),
                member("extension", quoted(".dat")));
        return "[\n    {" + members.replace("\n", "\n    ") + "\n    }\n  ]";
    }

    private static String coding(@Nullable CodingInfo coding) {
        if (coding == null) return "null";
        return "{\n    \"dataShards\": " + coding.dataShards() + ",\n    \"parityShards\": " + coding.parityShards()
                + ",\n    \"encodeTsNs\": " + quoted(coding.encodeEpochNanos()) + "\n  }";
    }

    private static String member(String name, Object value) {
        return "\n  \"" + name + "\": " + value;
    }

    private static String quoted(Object value) {
        return "\"" + value + "\"";
    }

    /** Collects the fields as they are parsed. */
    private static final class Members {
        private @Nullable TierObject tierObject;
        private int version;
        private String replication = "";
        private int offsetBytes;
        private long datFileBytes;
        private long expireAt;
        private boolean readOnly;
        private boolean canDelete;
        private @Nullable CodingInfo coding;

        private final Set<String> known = new HashSet<>();
        private final Set<String> unknown = new TreeSet<>();

        void accept(String name, JsonParser in) {
            String member = ALIASES.getOrDefault(name, name);
            (KNOWN_FIELDS.contains(member) ? known : unknown).add(member);
            switch (member) {
                case "files" -> tierObject = firstObject(in);
                case "version" -> version = (int) number(in);
                case "replication" -> replication = text(in);
                case "bytesOffset" -> offsetBytes = (int) number(in);
                case "datFileSize" -> datFileBytes = number(in);
                case "expireAtSec" -> expireAt = number(in);
                case "readOnly" -> readOnly = booleanValue(in);
                case "readOnlyCanDelete" -> canDelete = booleanValue(in);
                case "ecShardConfig" -> coding = in.currentToken() == JsonToken.START_OBJECT ? coding(in) : null;
                default -> {} // Ignore unknown fields, which a newer schema may add.
            }
        }

        /**
         * Checks for a corrupt field name.
         *
         * @throws CorruptVolumeInfoException if an unknown field is present and a known field is missing
         */
        void checkFieldNames(Path path) throws CorruptVolumeInfoException {
            Set<String> missing = new TreeSet<>(KNOWN_FIELDS);
            missing.removeAll(known);
            if (unknown.isEmpty() || missing.isEmpty()) return;
            String names = String.join(", ", unknown);
            throw new CorruptVolumeInfoException(
                    path,
                    "corrupt field name: unknown fields "
                            + names.substring(0, Math.min(MAX_NAMES_CHARACTERS, names.length())) + ", missing fields "
                            + String.join(", ", missing),
                    null);
        }

        VolumeInfo info() {
            return new VolumeInfo(
                    tierObject, version, replication, offsetBytes, datFileBytes, expireAt, readOnly, canDelete, coding);
        }

        private static CodingInfo coding(JsonParser in) {
            int dataShards = 0;
            int parityShards = 0;
            long encodeEpochNanos = 0;
            while (in.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = in.currentName();
                in.nextToken();
                switch (name) {
                    case "dataShards", "data_shards" -> dataShards = (int) number(in);
                    case "parityShards", "parity_shards" -> parityShards = (int) number(in);
                    case "encodeTsNs", "encode_ts_ns" -> encodeEpochNanos = number(in);
                    default -> in.skipChildren();
                }
            }
            return new CodingInfo(dataShards, parityShards, encodeEpochNanos);
        }

        /** Returns the first remote file; as in SeaweedFS, any others are not used. */
        private static @Nullable TierObject firstObject(JsonParser in) {
            if (in.currentToken() != JsonToken.START_ARRAY) return null;
            TierObject first = null;
            while (in.nextToken() != JsonToken.END_ARRAY) {
                if (first == null && in.currentToken() == JsonToken.START_OBJECT) first = tierObject(in);
                else in.skipChildren();
            }
            return first;
        }

        private static TierObject tierObject(JsonParser in) {
            String type = "";
            String id = "";
            String key = "";
            long bytes = 0;
            long modified = 0;
            while (in.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = in.currentName();
                in.nextToken();
                switch (name) {
                    case "backendType", "backend_type" -> type = text(in);
                    case "backendId", "backend_id" -> id = text(in);
                    case "key" -> key = text(in);
                    case "fileSize", "file_size" -> bytes = number(in);
                    case "modifiedTime", "modified_time" -> modified = number(in);
                    default -> in.skipChildren();
                }
            }
            return new TierObject(type, id, key, bytes, modified);
        }

        private static boolean booleanValue(JsonParser in) {
            return switch (in.currentToken()) {
                case VALUE_TRUE -> true;
                case VALUE_FALSE, VALUE_NULL -> false;
                case null, default ->
                    throw new NumberFormatException("expected true or false, found " + in.getString());
            };
        }

        private static long number(JsonParser in) {
            if (in.currentToken() == JsonToken.VALUE_NULL) return 0;
            return Long.parseUnsignedLong(String.valueOf(in.getString()));
        }

        private static String text(JsonParser in) {
            return in.currentToken() == JsonToken.VALUE_NULL ? "" : String.valueOf(in.getString());
        }
    }

    /** Thrown when a volume info file cannot be parsed. */
    public static final class CorruptVolumeInfoException extends IOException {
        private static final long serialVersionUID = 1L;

        CorruptVolumeInfoException(Path path, String problem, @Nullable Throwable cause) {
            super(
                    "cannot parse " + path + ": " + problem
                            + "; restore it from a copy, or delete it to have it regenerated",
                    cause);
        }
    }
}
