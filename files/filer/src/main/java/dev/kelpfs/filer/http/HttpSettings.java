package dev.kelpfs.filer.http;

import static dev.kelpfs.flags.Setting.between;
import static dev.kelpfs.flags.Setting.mebibytes;

import dev.kelpfs.core.config.DurationText;
import dev.kelpfs.filesystem.data.FileWriter;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.Setting;
import dev.kelpfs.flags.SettingSource;
import dev.kelpfs.flags.SettingTable;
import dev.kelpfs.flags.Settings;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/** The settings of a filer's HTTP interface. Source: docs/protocol/command-line.md, weed filer. */
public final class HttpSettings {
    /** These settings, for inclusion in the filer's table. */
    public static final SettingTable TABLE = new SettingTable();

    public static final Setting<Integer> CHUNK_BYTES = TABLE.flag(
            Flag.integer("maxMB", 4, "split larger files into chunks of this size"),
            (source, flag) -> source.integer(flag, 1, 1024) << 20);

    public static final Setting<Integer> INLINE_BELOW_BYTES = TABLE.flag(
            Flag.integer(
                    "saveToFilerLimit",
                    0,
                    "store files smaller than this many bytes inline in the filer instead of on volume servers"),
            between(0, 1 << 20));

    public static final Setting<Boolean> ENCRYPTS_DATA = TABLE.flag(
            Flag.toggle(
                    "encryptVolumeData",
                    false,
                    "encrypt files before sending them to volume servers; the keys are stored in the filer"),
            SettingSource::isOn);

    public static final Setting<Integer> LIST_LIMIT = TABLE.flag(
            Flag.integer("dirListLimit", 100_000, "maximum number of entries per directory listing response"),
            between(1, Integer.MAX_VALUE));

    public static final Setting<Boolean> LISTS_DIRECTORIES = TABLE.flag(
            Flag.toggle("disableDirListing", false, "disable directory listings over HTTP"),
            (source, flag) -> !source.isOn(flag));

    public static final Setting<Boolean> EXPOSES_METADATA = TABLE.flag(
            Flag.toggle("exposeDirectoryData", true, "expose entry metadata over HTTP"),
            (source, flag) ->
                    source.configuration().flag("filer.expose_directory_metadata.enabled", source.isOn(flag)));

    public static final Setting<Boolean> SHOWS_DELETE_DIRECTORY = TABLE.flag(
            Flag.toggle("ui.deleteDir", true, "show a button for deleting directories in the web UI"),
            SettingSource::isOn);

    /** Whether directory deletes are recursive by default. */
    public static final Setting<Boolean> DELETES_RECURSIVELY =
            TABLE.of(source -> source.configuration().flag("filer.options.recursive_delete", false));

    /** An empty list allows all origins, as {@code *} does. */
    public static final Setting<List<String>> ALLOWED_ORIGINS = TABLE.flag(
            Flag.text("allowedOrigins", "*", "allowed CORS origins, such as http://a.example,http://b.example"),
            (source, flag) -> {
                List<String> configured = source.configuration().stringList("cors.allowed_origins.values");
                return configured.isEmpty() ? source.items(flag) : configured;
            });

    public static final Setting<String> TUS_PATH = TABLE.flag(
            Flag.text("tusBasePath", "/.tus", "base path for resumable uploads; empty disables them"),
            HttpSettings::tusPath);

    public static final Setting<Long> TUS_MAX_BYTES = TABLE.flag(
            Flag.integer("tusMaxSizeMB", 5120, "maximum size of a resumable upload"),
            (source, flag) -> (long) source.integer(flag, 1, Integer.MAX_VALUE) << 20);

    public static final Setting<Duration> TUS_EXPIRY = TABLE.flag(
            Flag.duration("tusSessionExpiry", "24h", "delete resumable uploads that are idle for this long"),
            HttpSettings::tusExpiry);

    public static final Setting<Long> DOWNLOAD_BYTES_PER_SECOND =
            TABLE.flag(Flag.integer("downloadMaxMBps", 0, "maximum rate per download; 0 for unlimited"), mebibytes(0));

    public static final Setting<Long> CONCURRENT_UPLOAD_BYTES = TABLE.flag(
            Flag.integer(
                    "concurrentUploadLimitMB",
                    0,
                    "maximum total size of in-flight uploads before new ones wait; 0 for unlimited"),
            mebibytes(0));

    public static final Setting<Integer> CONCURRENT_UPLOADS = TABLE.flag(
            Flag.integer(
                    "concurrentFileUploadLimit",
                    0,
                    "maximum number of in-flight uploads before new ones wait; 0 for unlimited"),
            between(0, Integer.MAX_VALUE));

    /** An additional read-only port; 0 for any free port, empty for none. */
    public static final Setting<OptionalInt> READ_ONLY_PORT = TABLE.value(OptionalInt.empty());

    /** The owner of files created over HTTP. */
    static final Setting<Owner> OWNER = TABLE.value(new Owner(0, 0));

    /** User id and group id. */
    record Owner(int uid, int gid) {}

    private HttpSettings() {}

    /** Returns the settings that apply to all file writes, regardless of the protocol. */
    public static FileWriter.Settings files(Settings settings) {
        return new FileWriter.Settings(
                settings.get(CHUNK_BYTES), settings.get(INLINE_BELOW_BYTES), settings.get(ENCRYPTS_DATA));
    }

    private static String tusPath(SettingSource source, String flag) {
        String path = source.text(flag);
        if (path.isEmpty() || (path.startsWith("/") && !path.endsWith("/"))) return path;
        throw source.invalid(flag, "must be empty or a path such as /.tus, got \"" + path + "\"");
    }

    private static Duration tusExpiry(SettingSource source, String flag) {
        Duration expiry = source.duration(flag);
        if (expiry.toSeconds() >= 1) return expiry;
        throw source.invalid(flag, "must be at least 1s, got " + DurationText.of(expiry));
    }
}
