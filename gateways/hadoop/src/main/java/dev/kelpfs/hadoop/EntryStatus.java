package dev.kelpfs.hadoop;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import org.apache.hadoop.fs.BlockLocation;
import org.apache.hadoop.fs.EtagSource;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.LocatedFileStatus;
import org.apache.hadoop.fs.Path;

/** The status of an entry. Its ETag changes with the file's content and is preserved by renames. */
final class EntryStatus extends FileStatus implements EtagSource {
    private static final long serialVersionUID = 1L;

    private final String etag;

    /**
     * Creates the status of a file or directory. Directories have no blocks.
     *
     * @param path the fully qualified path, with scheme and authority
     */
    EntryStatus(Entry entry, Path path, long blockBytes) {
        this(entry, entry.getAttributes(), EntryMode.isDirectory(entry), path, blockBytes);
    }

    private EntryStatus(Entry entry, FuseAttributes attributes, boolean isDirectory, Path path, long blockBytes) {
        super(
                isDirectory ? 0 : EntryContent.size(entry),
                isDirectory,
                isDirectory ? 0 : 1,
                isDirectory ? 0 : blockBytes,
                EntryAttributes.millis(attributes.getMtime(), attributes.getMtimeNs()),
                EntryAttributes.millis(attributes.getAtime(), attributes.getAtimeNs()),
                EntryAttributes.permission(attributes.getFileMode()),
                attributes.getUserName().isEmpty()
                        ? Integer.toUnsignedString(attributes.getUid())
                        : attributes.getUserName(),
                attributes.getGroupNameCount() == 0
                        ? Integer.toUnsignedString(attributes.getGid())
                        : attributes.getGroupName(0),
                null,
                path);
        this.etag = isDirectory ? "" : etag(entry);
    }

    /** Derives an ETag from the last chunk's id and the file size, since every content change alters at least one of the two. */
    private static String etag(Entry file) {
        int chunks = file.getChunksCount();
        if (chunks == 0) return EntryContent.etag(file).orElse("");
        return file.getChunks(chunks - 1).getFileId() + "-" + EntryContent.size(file);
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
