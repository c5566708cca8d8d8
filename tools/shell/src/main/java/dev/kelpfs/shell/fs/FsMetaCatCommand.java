package dev.kelpfs.shell.fs;

import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.filer.Entry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.zip.GZIPOutputStream;

/** The {@code fs.meta.cat} command. */
public final class FsMetaCatCommand implements ShellCommand {
    @Override
    public String name() {
        return "fs.meta.cat";
    }

    @Override
    public String summary() {
        return "print an entry's metadata";
    }

    @Override
    public String description() {
        return """
                Prints the stored entry as JSON, including its attributes, chunks and extended attributes.
                Example: fs.meta.cat /pictures/photo.jpg""";
    }

    @Override
    public void run(CommandRun run) throws CommandException, IOException {
        Entry entry = Paths.entry(run, Paths.one(run));
        run.out().println(JsonFormat.printer().print(entry));
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
            entry.writeTo(out);
        }
        run.out()
                .println("chunks " + entry.getChunksCount() + " meta size: " + entry.getSerializedSize() + " gzip:"
                        + compressed.size());
    }
}
