package dev.kelpfs.cli.offline;

import dev.kelpfs.cli.tool.OutputForm;
import dev.kelpfs.cli.tool.ToolRun;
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
    private final OutputForm form;
    private int fixed;
    private int left;

    FixReport(PrintStream out, ToolRun tool, OutputForm form) {
        this.out = out;
        this.tool = tool;
        this.form = form;
    }

    void rebuilt(VolumeFiles files, Findings findings) {
        fixed++;
        switch (form) {
            case TEXT -> {
                out.println(files.name() + ": rebuilt index with " + findings.rows() + " rows: " + findings.liveNeedles() + " live files, " + findings.deadRecords() + " deleted or overwritten");
                writeText(findings);
            }
            case JSON -> json(files, json -> {
                json.put("rebuilt", true);
                writeJson(json, findings);
            });
        }
    }

    void damaged(VolumeFiles files, Findings findings) {
        left++;
        switch (form) {
            case TEXT -> {
                tool.say(files.name() + " was not fixed: the data file is corrupt, so the index is unchanged;" + " restore the volume from another replica, or pass -ignoreError to index the valid records");
                writeText(findings);
            }
            case JSON -> json(files, json -> {
                json.put("rebuilt", false);
                json.put("error", "the data file is corrupt; pass -ignoreError to index the valid records");
                writeJson(json, findings);
            });
        }
    }

    void failed(VolumeFiles files, String reason) {
        left++;
        switch (form) {
            case TEXT -> tool.say(files.name() + " was not fixed: " + reason);
            case JSON -> json(files, json -> {
                json.put("rebuilt", false);
                json.put("error", reason);
            });
        }
    }

    void end() {
        if (form == OutputForm.TEXT && fixed + left > 1) out.println(fixed + " volumes fixed, " + left + " not fixed");
    }

    boolean allFixed() {
        return left == 0;
    }

    private void writeText(Findings findings) {
        findings.told().forEach(damage -> tool.say("corrupt: " + damage));
        long unreported = findings.damages() - findings.told().size();
        if (unreported > 0) tool.say("and " + unreported + " more");
        if (findings.guesses() > 0) {
            tool.say(findings.guesses() + " empty records were treated as deletions; without the old index they cannot be distinguished" + " from empty files");
        }
        if (findings.tornBytes() > 0) {
            tool.say("the last " + findings.tornBytes() + " bytes are an incomplete record; on its next start, the volume server truncates them and" + " saves them next to the data file");
        }
    }

    private static void writeJson(JsonObject json, Findings findings) {
        json.put("rows", findings.rows());
        json.put("liveFiles", findings.liveNeedles());
        json.put("deadRecords", findings.deadRecords());
        json.put("guesses", findings.guesses());
        json.put("damages", findings.damages());
        json.put("damaged", findings.told());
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
