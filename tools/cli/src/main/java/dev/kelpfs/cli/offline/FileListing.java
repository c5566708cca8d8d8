package dev.kelpfs.cli.offline;

import dev.kelpfs.cli.command.OutputFormat;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.repair.ScannedRecord;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;

/**
 * Lists files, either as a header and one tab-separated line per file, as SeaweedFS does, or as one JSON object per
 * line.
 */
final class FileListing implements ExportSink {
    static final DateTimeFormatter LOCAL_TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss");

    private static final int LINES_PER_ERROR_CHECK = 1000;

    private final PrintStream out;
    private final OutputFormat format;
    private final ZoneId zone;
    private long lines;

    FileListing(PrintStream out, OutputFormat format, ZoneId zone) {
        this.out = out;
        this.format = format;
        this.zone = zone;
        if (format == OutputFormat.TEXT)
            out.println("key\tname\tsize\tgzip\tmime\tmodified\tttl\tdeleted\tstart\tstop");
    }

    @Override
    public void accept(ExportSink.ExportedFile file) throws IOException {
        out.println(
                switch (format) {
                    case TEXT -> text(file);
                    case JSON -> json(file);
                });
        if (++lines % LINES_PER_ERROR_CHECK == 0 && out.checkError())
            throw new IOException("failed to write to stdout");
    }

    private String text(ExportSink.ExportedFile file) {
        NeedleMetadata metadata = file.metadata();
        ScannedRecord record = file.record();
        return String.join(
                "\t",
                file.id().toString(),
                escape(metadata.name()),
                Integer.toString(metadata.dataBytes()),
                Boolean.toString(metadata.isCompressed()),
                escape(metadata.mime()),
                modified(metadata),
                metadata.ttl().toString(),
                Boolean.toString(!record.isLive()),
                Long.toString(record.offset()),
                Long.toString(record.end()));
    }

    /** Escapes tabs, line breaks and backslashes in a field of the tab-separated output. */
    private static String escape(String text) {
        return text.replace("\\", "\\\\")
                .replace("\t", "\\t")
                .replace("\n", "\\n")
                .replace("\r", "\\r");
    }

    private String modified(NeedleMetadata metadata) {
        long seconds = metadata.lastModifiedEpochSeconds();
        return seconds == 0
                ? ""
                : LOCAL_TIME.format(Instant.ofEpochSecond(seconds).atZone(zone));
    }

    private static String json(ExportSink.ExportedFile file) {
        NeedleMetadata metadata = file.metadata();
        return JsonObject.of(json -> {
            json.put("key", file.id().toString());
            json.put("name", metadata.name());
            json.put("size", metadata.dataBytes());
            json.put("gzip", metadata.isCompressed());
            json.put("mime", metadata.mime());
            json.put("modified", metadata.lastModifiedEpochSeconds());
            json.put("ttl", metadata.ttl().toString());
            json.put("manifest", metadata.isManifest());
            json.put("deleted", !file.record().isLive());
            json.put("start", file.record().offset());
            json.put("stop", file.record().end());
        });
    }
}
