package dev.kelpfs.cli.offline;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.OutputFormat;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.repair.VolumeScan;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.OptionalLong;

/**
 * The {@code weed export} command, which lists a volume's files or writes them to a tar archive. Source:
 * docs/protocol/command-line.md, Offline tools.
 */
public final class ExportCommand {
    private static final String STDOUT = "-";
    private static final String JSON = "json";

    public static final Command COMMAND = Command.named(
                    "export", "list a volume's files, or export them to a tar archive")
            .example("-dir=/data -volumeId=234 -o=/backup/234.tar -newer='2006-01-02T15:04:05'")
            .description("""
                Without -o, prints one tab-separated line per file: file id, name, stored size, whether compressed, MIME
                type, local modification time, TTL, whether deleted, and the record's start and end offsets in the
                data file. With -o=json, each line is a JSON object, with the time in seconds since the epoch.

                With -o=NAME.tar, or -o=- for stdout, writes the files to an archive. Content is written as stored,
                so compressed files get a .gz suffix; {{.Ext}} is an extension derived from the MIME type, if the
                name has none. Every file is verified first; unreadable files are reported and skipped. Deleted
                files go under deleted/. The archive gets its final name only once it is complete.

                The volume is not modified. Stop its server first: this command locks the directory.

                For a chunked file, the volume holds a manifest whose chunks may be in other volumes. The archive
                contains that manifest, and the file is reported.

                Exits with 0 if all files were exported, and 1 otherwise.""")
            .flags(VolumeFileFlags.SINGLE_VOLUME)
            .flags(
                    Flag.text("o", "", "output: a .tar file name, - for a tar on stdout, or json for a JSON listing"),
                    Flag.text(
                            "fileNameFormat",
                            FileNameTemplate.DEFAULT,
                            "template for file names in the archive; {{.Mime}} and {{.Key}} are also available"),
                    Flag.text(
                            "newer",
                            "",
                            "export only files modified at or after this local time, such as 2006-01-02T15:04:05"),
                    Flag.toggle("deleted", false, "include deleted and overwritten files that are still in the volume"),
                    Flag.integer("limit", 0, "maximum number of files; 0 for unlimited"))
            .quiet()
            .runs(ToolRun.of(ExportCommand::export));

    private ExportCommand() {}

    private static boolean export(Invocation invocation, ToolRun tool) throws IOException, InvalidArgumentsException {
        String target = invocation.flags().text("o");
        FileNameTemplate template = FileNameTemplate.parse(invocation.flags().text("fileNameFormat"));
        boolean archive = target.equals(STDOUT) || target.endsWith(".tar");
        if (!archive && !target.isEmpty() && !target.equals(JSON)) {
            throw new InvalidArgumentsException(
                    "-o must be a .tar file name, - for stdout, or json for a listing, got \"" + target + "\"");
        }
        ExportRun.Selection selection = selection(invocation);
        VolumeFiles files = VolumeFileFlags.singleVolume(invocation);
        ProcessContext process = invocation.context();
        if (archive && !template.isUnique()) {
            tool.printMessage("-fileNameFormat contains neither {{.Id}} nor {{.Key}}: files with the same name will"
                    + " overwrite each other on extraction");
        }
        try (OfflineDirectory locked = OfflineDirectory.lockForReading(process, files.dataDirectory());
                VolumeScan scan = VolumeScan.open(
                        locked.context().disk(), locked.context().random(), files)) {
            ExportRun run = new ExportRun(process, tool, scan, selection);
            if (!archive) {
                OutputFormat format = target.equals(JSON) ? OutputFormat.JSON : OutputFormat.TEXT;
                return run.exportTo(new FileListing(process.out(), format, ZoneId.systemDefault()), false);
            }
            if (target.equals(STDOUT))
                return run.exportTo(new TarExport(new CheckedOutput(process.out()), template), true);
            try (DiskOutput out = new DiskOutput(process.disk().get(), LocalPath.of(target))) {
                boolean allExported = run.exportTo(new TarExport(out, template), true);
                out.complete();
                return allExported;
            }
        }
    }

    private static ExportRun.Selection selection(Invocation invocation) throws InvalidArgumentsException {
        long limit = invocation.flags().integer("limit");
        if (limit < 0) throw new InvalidArgumentsException("-limit must not be negative, got " + limit);
        return new ExportRun.Selection(
                newer(invocation.flags().text("newer")),
                invocation.flags().isOn("deleted"),
                limit == 0 ? Long.MAX_VALUE : limit);
    }

    private static OptionalLong newer(String text) throws InvalidArgumentsException {
        if (text.isEmpty()) return OptionalLong.empty();
        try {
            return OptionalLong.of(LocalDateTime.parse(text, FileListing.LOCAL_TIME)
                    .atZone(ZoneId.systemDefault())
                    .toEpochSecond());
        } catch (DateTimeParseException e) {
            throw new InvalidArgumentsException(
                    "-newer must be a local time such as 2006-01-02T15:04:05, got \"" + text + "\"");
        }
    }

    /** Writes to stdout and surfaces errors that a print stream would swallow, such as a broken pipe. */
    private static final class CheckedOutput extends OutputStream {
        private final PrintStream out;

        CheckedOutput(PrintStream out) {
            this.out = out;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            out.write(bytes, from, length);
            if (out.checkError()) throw new IOException("failed to write to stdout");
        }
    }
}
