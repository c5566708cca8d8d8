package dev.kelpfs.console.bucket;

import dev.kelpfs.console.login.LoginSession;
import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.http.BodySink;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Streams the objects under a prefix as a ZIP archive. If an object cannot be read, the download is aborted. */
public final class FolderDownload {
    private static final int BUFFER_BYTES = 64 << 10;

    private final UserStorage storage;
    private final ObjectCounts counts;

    public FolderDownload(UserStorage storage, ObjectCounts counts) {
        this.storage = storage;
        this.counts = counts;
    }

    public Page page() {
        return Page.of("download-folder", this::download);
    }

    private Response download(PageContext context) {
        String bucket = context.requiredParameter("bucket");
        String prefix = context.parameter("prefix");
        // The archive's directory is kept in memory.
        if (!counts.count(context.session(), new ObjectCounts.Prefix(bucket, prefix))
                .isComplete())
            throw new HttpException(
                    413,
                    "the folder has more than " + Amounts.grouped(ObjectCounts.MAX_OBJECTS)
                            + " objects; download it with aws s3 sync or rclone copy");
        String folder = ObjectList.folder(prefix);
        return ObjectPages.file(
                (folder.isEmpty() ? bucket : ObjectList.name(folder)) + ".zip", "application/zip", false)
                .stream(sink -> write(context.session(), bucket, prefix, sink));
    }

    private void write(LoginSession session, String bucket, String prefix, BodySink sink) throws IOException {
        // Not closed after a failure, which would complete the archive.
        ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(new SinkStream(sink), BUFFER_BYTES));
        zip.setLevel(Deflater.NO_COMPRESSION);
        for (S3Object object : storage.call(s3 -> s3
                .listObjectsV2Paginator(
                        of -> of.bucket(bucket).prefix(prefix).overrideConfiguration(UserStorage.as(session)))
                .contents()
                .stream()
                .toList())) {
            String name =
                    entryName(object.key().substring(ObjectList.folder(prefix).length()));
            if (name.isEmpty()) continue;
            ZipEntry entry = new ZipEntry(name);
            entry.setTime(object.lastModified().toEpochMilli());
            zip.putNextEntry(entry);
            if (entry.isDirectory()) continue;
            try (InputStream content = storage.call(s3 -> s3.getObject(
                    of -> of.bucket(bucket).key(object.key()).overrideConfiguration(UserStorage.as(session))))) {
                content.transferTo(zip);
            }
        }
        zip.close();
    }

    /** Percent-encodes the parts of a key that would lead out of the directory in which the archive is unpacked. */
    static String entryName(String key) {
        return key.replace("\\", "%5C")
                .replaceAll("(?<=^|/)\\.\\.(?=/|$)", "%2E%2E")
                .replaceFirst("^/", "%2F")
                .replaceFirst("^([A-Za-z]):", "$1%3A");
    }

    private static final class SinkStream extends OutputStream {
        private final BodySink sink;

        SinkStream(BodySink sink) {
            this.sink = sink;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                sink.write(ByteBuffer.wrap(bytes, offset, length));
            } catch (InterruptedException e) {
                throw Interrupts.asIoException("the download was interrupted");
            }
        }
    }
}
