package dev.kelpfs.iceberg.table;

import dev.kelpfs.tables.TableCatalog;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.OutputFile;
import org.apache.iceberg.io.PositionOutputStream;
import org.apache.iceberg.io.SeekableInputStream;
import org.jspecify.annotations.Nullable;

/** Gives Iceberg's library the files within one table's locations, and no others. Thread-safe. */
@SuppressWarnings("serial") // It never leaves the process.
final class LocalFileIO implements FileIO {
    private final TableCatalog catalog;
    private final MetadataFiles files;
    private final LoadedTable table;
    private final Placement placement;
    private final String bucket;

    LocalFileIO(TableCatalog catalog, MetadataFiles files, LoadedTable table) {
        this.catalog = catalog;
        this.files = files;
        this.table = table;
        this.placement = table.placement();
        this.bucket = table.entry().id().bucket();
    }

    boolean isOwn(String url) {
        return placement.keyOf(bucket, url).isPresent();
    }

    @Override
    public InputFile newInputFile(String url) {
        return new OwnFile(url, placement.requireKey(bucket, url));
    }

    @Override
    public OutputFile newOutputFile(String url) {
        return new OwnFile(url, placement.requireKey(bucket, url));
    }

    /** Deletes a file that has been written in vain. One that a commit has added since the table was loaded stays. */
    @Override
    public void deleteFile(String url) {
        try {
            catalog.files(bucket).delete(List.of(placement.requireKey(bucket, url)), table.reference());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private final class OwnFile implements InputFile, OutputFile {
        private final String url;
        private final String key;

        OwnFile(String url, String key) {
            this.url = url;
            this.key = key;
        }

        @Override
        public String location() {
            return url;
        }

        @Override
        public boolean exists() {
            try {
                return files.find(bucket, url).isPresent();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private MetadataFiles.Content content() {
            try {
                return files.find(bucket, url).orElseThrow(() -> new NotFoundException("%s does not exist", url));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public long getLength() {
            return content().bytes();
        }

        @Override
        public SeekableInputStream newStream() {
            return new Download(content());
        }

        @Override
        public PositionOutputStream create() {
            try {
                return new StreamingUpload(in -> files.store(bucket, key, in, -1));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public PositionOutputStream createOrOverwrite() {
            return create();
        }

        @Override
        public InputFile toInputFile() {
            return this;
        }
    }

    /** Reads from its position to the end, and starts over after a seek. */
    private static final class Download extends SeekableInputStream {
        private final MetadataFiles.Content content;
        private @Nullable InputStream in;
        private long position;

        Download(MetadataFiles.Content content) {
            this.content = content;
        }

        @Override
        public long getPos() {
            return position;
        }

        @Override
        public void seek(long to) throws IOException {
            if (to != position) close();
            position = to;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            if (length == 0) return 0;
            if (position >= content.bytes()) return -1;
            if (in == null) in = content.open(position);
            int count = in.read(to, offset, length);
            position += Math.max(count, 0);
            return count;
        }

        @Override
        public void close() throws IOException {
            if (in != null) in.close();
            in = null;
        }
    }
}
