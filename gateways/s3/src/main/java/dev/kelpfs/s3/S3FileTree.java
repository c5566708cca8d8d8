package dev.kelpfs.s3;

import dev.kelpfs.chunks.ContentCommit;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.chunks.WrittenContent;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.ForwardingFileTree;
import dev.kelpfs.filesystem.object.ObjectException;
import dev.kelpfs.fs.Changes.Step;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;

/** Wraps a filer's file tree for S3, translating rejected changes into S3 errors. */
public final class S3FileTree extends ForwardingFileTree {
    public S3FileTree(FileTree files) {
        super(files);
    }

    /**
     * Applies a change.
     *
     * @throws S3Exception if the filer rejects it
     */
    @Override
    public <T> T change(Collection<EntryPath> paths, Step<T> step) throws IOException {
        try {
            return changeObjects(paths, step);
        } catch (ObjectException e) {
            throw S3Errors.of(e);
        } catch (FilerException e) {
            throw toS3Exception(e);
        }
    }

    /**
     * Writes a file.
     *
     * @throws S3Exception if a filer rule rejects the data
     */
    @Override
    public <P, T> T write(
            EntryPath path,
            InputStream content,
            WriteSpec spec,
            ContentCommit.Preparation<P> preparation,
            ContentCommit.Step<P, T, IOException> step)
            throws IOException {
        try {
            return super.write(path, content, spec, preparation, step);
        } catch (FilerException e) {
            throw toS3Exception(e);
        }
    }

    /**
     * Stores content.
     *
     * @throws S3Exception if a filer rule rejects the data
     */
    @Override
    public WrittenContent store(EntryPath path, InputStream content, WriteSpec spec) throws IOException {
        try {
            return super.store(path, content, spec);
        } catch (FilerException e) {
            throw toS3Exception(e);
        }
    }

    /**
     * Fetches remote content.
     *
     * @throws S3Exception with the reason, if the remote storage is unreadable or not allowed
     */
    @Override
    public Entry fetch(EntryPath path, Entry entry) throws IOException {
        try {
            return super.fetch(path, entry);
        } catch (FilerException | KelpException e) {
            throw e;
        } catch (IOException e) {
            throw S3Error.SERVICE_UNAVAILABLE.failure(
                    "failed to fetch the content from remote storage: " + e.getMessage());
        }
    }

    /**
     * Converts a filer error to an S3 error.
     *
     * @throws FilerException if the outcome of the change is unknown
     */
    private static S3Exception toS3Exception(FilerException failed) throws FilerException {
        // A failed or fenced metadata store may have applied the change, and a 4xx status would deny that.
        if (failed.reason() == FilerException.Reason.REJECTED && !failed.changedNothing()) throw failed;
        String reason = failed.explanation();
        return switch (failed.reason()) {
            case NOT_FOUND -> S3Error.NO_SUCH_KEY.failure();
            case BUSY -> S3Error.SLOW_DOWN.failure(reason);
            case READ_ONLY, WRITE_ONCE, NOT_PERMITTED, QUOTA_EXCEEDED -> S3Error.ACCESS_DENIED.failure(reason);
            case NAME_TOO_LONG -> S3Error.KEY_TOO_LONG.failure(reason);
            case ALREADY_EXISTS, IS_DIRECTORY, IS_FILE, NOT_EMPTY, PRECONDITION_FAILED, CROSS_BUCKET, REJECTED ->
                S3Error.INVALID_REQUEST.failure(reason);
            case NO_SPACE -> S3Error.SERVICE_UNAVAILABLE.failure("The cluster is out of space: " + reason);
            case UNREACHABLE, OUTCOME_UNKNOWN -> throw failed;
        };
    }
}
