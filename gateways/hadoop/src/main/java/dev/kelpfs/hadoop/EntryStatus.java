package dev.kelpfs.hadoop;

import org.apache.hadoop.fs.BlockLocation;
import org.apache.hadoop.fs.EtagSource;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.LocatedFileStatus;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsPermission;

/** The status of an entry. Its ETag changes with the file's content and is preserved by renames. */
final class EntryStatus extends FileStatus implements EtagSource {
    private static final long serialVersionUID = 1L;

    private final String etag;

    /** Creates the status of a file or directory. Directories have no blocks. */
    EntryStatus(
            long bytes,
            boolean isDirectory,
            long blockBytes,
            long modifiedMillis,
            long accessedMillis,
            FsPermission permission,
            String owner,
            String group,
            Path path,
            String etag) {
        super(
                bytes,
                isDirectory,
                isDirectory ? 0 : 1,
                isDirectory ? 0 : blockBytes,
                modifiedMillis,
                accessedMillis,
                permission,
                owner,
                group,
                null,
                path);
        this.etag = etag;
    }

    @Override
    public String getEtag() {
        return etag;
    }

    /** An entry status with block locations. */
    static final class Located extends LocatedFileStatus implements EtagSource {
        private static final long serialVersionUID = 1L;

        private final String etag;

        Located(FileStatus status, BlockLocation[] blocks) {
            super(status, blocks);
            this.etag = ((EntryStatus) status).etag;
        }

        @Override
        public String getEtag() {
            return etag;
        }
    }
}
