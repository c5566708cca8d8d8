package dev.kelpfs.cli.offline;

import dev.kelpfs.storage.needle.NeedleMetadata;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/** Writes files to a tar archive with their content as stored. Each file is verified before any of it is written. */
final class TarExport implements ExportSink {
    private final TarWriter tar;
    private final FileNameTemplate template;
    private final byte[] scratch = new byte[64 * 1024];

    TarExport(OutputStream out, FileNameTemplate template) {
        this.tar = new TarWriter(out);
        this.template = template;
    }

    @Override
    public void accept(ExportSink.ExportedFile file) throws IOException {
        NeedleMetadata metadata = file.record().verify();
        tar.begin(name(file, metadata), metadata.dataBytes(), metadata.lastModifiedEpochSeconds());
        file.record().readData(metadata.dataBytes(), this::write);
    }

    private String name(ExportSink.ExportedFile file, NeedleMetadata metadata) {
        String name = ArchiveNames.safe(template.name(new FileNameTemplate.Values(
                Long.toUnsignedString(file.record().key().bits()),
                metadata.name(),
                metadata.mime(),
                file.id().toString(),
                ArchiveNames.extension(metadata.name(), metadata.mime()))));
        if (metadata.isCompressed()) name = ArchiveNames.compressed(name);
        // Rename deleted versions, so that they do not overwrite the live file on extraction.
        return file.record().isLive() ? name : "deleted/" + file.record().offset() + "_" + name.replace('/', '_');
    }

    private void write(ByteBuffer buffer) throws IOException {
        while (buffer.hasRemaining()) {
            int bytes = Math.min(scratch.length, buffer.remaining());
            buffer.get(scratch, 0, bytes);
            tar.write(scratch, 0, bytes);
        }
    }

    @Override
    public void end() throws IOException {
        tar.finish();
    }
}
