package dev.kelpfs.cli.offline;

import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.repair.ScannedRecord;
import dev.kelpfs.storage.repair.VolumeScan;
import java.io.IOException;
import java.util.OptionalLong;

/** Scans a volume in a single pass and sends the selected files to a sink. Not thread-safe. */
final class ExportRun {
    private final ProcessContext context;
    private final ToolRun tool;
    private final VolumeScan scan;
    private final Selection selection;
    private long scanned;
    private long exported;
    private long unreadable;
    private long chunked;

    ExportRun(ProcessContext context, ToolRun tool, VolumeScan scan, Selection selection) {
        this.context = context;
        this.tool = tool;
        this.scan = scan;
        this.selection = selection;
    }

    /**
     * Criteria for selecting the files to export.
     *
     * @param sinceEpochSeconds files modified before this time are skipped
     * @param deleted whether to include deleted and overwritten files
     * @param limit maximum number of files
     */
    record Selection(OptionalLong sinceEpochSeconds, boolean deleted, long limit) {
        boolean matches(NeedleMetadata metadata) {
            long modified = metadata.lastModifiedEpochSeconds();
            return sinceEpochSeconds.isEmpty() || modified == 0 || modified >= sinceEpochSeconds.getAsLong();
        }
    }

    /**
     * Runs the scan.
     *
     * @param isArchive whether contents are exported rather than only listed
     * @return false if any file was unreadable; each one has been reported
     */
    boolean exportTo(ExportSink sink, boolean isArchive) throws IOException {
        scan.warnings().forEach(tool::printMessage);
        try (Progress progress = context.progress()
                .start("exporting " + scan.name(), "records", false)
                .withTotal(scan.rows(), 0)) {
            scan.walk(record -> {
                scanned++;
                if (isArchive) progress.setItemsDone(scanned);
                if (record.isLive() || (selection.deleted() && !record.isEmpty())) export(record, sink, isArchive);
                return exported < selection.limit();
            });
        }
        sink.end();
        if (unreadable > 0) tool.printMessage("skipped " + unreadable + " unreadable files");
        if (chunked > 0) {
            tool.printMessage(chunked + " files are chunked, and their chunks may be in other volumes;"
                    + " the archive contains only their manifests. Use weed download to get these files from a"
                    + " running cluster");
        }
        return unreadable == 0;
    }

    private void export(ScannedRecord record, ExportSink sink, boolean isArchive) throws IOException {
        try {
            NeedleMetadata metadata = record.metadata();
            if (!selection.matches(metadata)) return;
            sink.accept(new ExportSink.ExportedFile(scan.name().id(), record, metadata));
            exported++;
            if (isArchive && metadata.isManifest()) {
                chunked++;
                tool.printMessage(
                        "chunk manifest only: " + scan.name().id() + "," + record.key() + " " + metadata.name());
            }
        } catch (CorruptRecordException e) {
            unreadable++;
            tool.printMessage("skipped: " + e.getMessage());
        }
    }
}
