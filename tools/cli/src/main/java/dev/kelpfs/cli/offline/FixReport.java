package dev.kelpfs.cli.offline;

import dev.kelpfs.cli.command.OutputFormat;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.repair.IndexFix.Findings;
import java.io.PrintStream;
import java.util.function.Consumer;

/**
 * Reports the result for each volume, either as a line of text with errors on stderr, or as one JSON object per line.
 */
final class FixReport {
    private final PrintStream out;
    private final ToolRun tool;
    private final OutputFormat format;
    private int fixed;
    private int notFixed;

    FixReport(PrintStream out, ToolRun tool, OutputFormat format) {
        this.out = out;
        this.tool = tool;
        this.format = format;
    }

    void rebuilt(VolumeFiles files, Findings findings) {
        fixed++;
        switch (format) {
            case TEXT -> {
                out.println(
                        files.name() + ": rebuilt index with " + findings.rows() + " rows: " + findings.liveNeedles()
                                + " live files, " + findings.deadRecords() + " deleted or overwritten");
                writeText(findings);
            }
            case JSON ->
                json(files, json -> {
                    json.put("rebuilt", true);
                    writeJson(json, findings);
                });
        }
    }

    void corrupt(VolumeFiles files, Findings findings) {
        notFixed++;
        switch (format) {
            case TEXT -> {
                tool.printMessage(files.name() + " was not fixed: the data file is corrupt, so the index is unchanged;"
                        + " restore the volume from another replica, or pass -ignoreError to index the valid records");
                writeText(findings);
            }
            case JSON ->
                json(files, json -> {
                    json.put("rebuilt", false);
                    json.put("error", "the data file is corrupt; pass -ignoreError to index the valid records");
                    writeJson(json, findings);
                });
        }
    }

    void failed(VolumeFiles files, String reason) {
        notFixed++;
        switch (format) {
            case TEXT -> tool.printMessage(files.name() + " was not fixed: " + reason);
            case JSON ->
                json(files, json -> {
                    json.put("rebuilt", false);
                    json.put("error", reason);
                });
        }
    }

    void end() {
        if (format == OutputFormat.TEXT && fixed + notFixed > 1)
            out.println(fixed + " volumes fixed, " + notFixed + " not fixed");
    }

    boolean allFixed() {
        return notFixed == 0;
    }

    private void writeText(Findings findings) {
        findings.messages().forEach(corruption -> tool.printMessage("corrupt: " + corruption));
        long unreported = findings.corruptions() - findings.messages().size();
        if (unreported > 0) tool.printMessage("and " + unreported + " more");
        if (findings.guesses() > 0) {
            tool.printMessage(findings.guesses()
                    + " empty records were treated as deletions; without the old index they cannot be distinguished"
                    + " from empty files");
        }
        if (findings.tornBytes() > 0) {
            tool.printMessage("the last " + findings.tornBytes()
                    + " bytes are an incomplete record; on its next start, the volume server truncates them and"
                    + " saves them next to the data file");
        }
    }

    private static void writeJson(JsonObject json, Findings findings) {
        json.put("rows", findings.rows());
        json.put("liveFiles", findings.liveNeedles());
        json.put("deadRecords", findings.deadRecords());
        json.put("guesses", findings.guesses());
        json.put("damages", findings.corruptions());
        json.put("damaged", findings.messages());
        json.put("tornBytes", findings.tornBytes());
    }

    private void json(VolumeFiles files, Consumer<JsonObject> content) {
        out.println(JsonObject.of(json -> {
            json.put("volume", files.name().id().value());
            json.put("collection", files.name().collection().text());
            json.put("dat", files.dat().toString());
            content.accept(json);
        }));
    }
}
