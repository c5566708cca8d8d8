package dev.kelpfs.mount;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.mount.filer.Failures;
import dev.kelpfs.mount.kernel.Errno;
import dev.kelpfs.mount.kernel.ErrnoException;
import dev.kelpfs.mount.kernel.FuseRequest;
import dev.kelpfs.mount.kernel.FuseResponse;
import dev.kelpfs.mount.kernel.KernelCache;
import dev.kelpfs.mount.kernel.Operation;
import dev.kelpfs.mount.kernel.RequestHandler;
import dev.kelpfs.mount.tree.InodeTable;
import java.io.IOException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Dispatches each FUSE request to its handler. Thread-safe. */
record FileSystemCalls(
        InodeTable nodes,
        NamespaceCalls namespace,
        AttributeCalls attributes,
        DirectoryCalls directories,
        FileCalls files,
        FileLockCalls locks,
        Supplier<KernelCache> kernel)
        implements RequestHandler {
    private static final Logger LOG = LoggerFactory.getLogger(FileSystemCalls.class);

    @Override
    public void handle(FuseRequest request, FuseResponse response) throws IOException {
        switch (request.operation()) {
            case Operation.LOOKUP -> namespace.lookup(request, response);
            case Operation.MKDIR -> namespace.makeDirectory(request, response);
            case Operation.MKNOD -> namespace.makeNode(request, response);
            case Operation.SYMLINK -> namespace.makeSymlink(request, response);
            case Operation.LINK -> namespace.link(request, response);
            case Operation.READLINK -> namespace.readSymlink(request, response);
            case Operation.UNLINK -> namespace.delete(request, false);
            case Operation.RMDIR -> namespace.delete(request, true);
            case Operation.RENAME -> namespace.rename(request, 0, 8);
            case Operation.RENAME2 -> namespace.rename(request, request.intAt(8), 16);
            case Operation.CREATE -> files.create(request, response);
            case Operation.OPEN -> files.open(request, response);
            case Operation.READ -> files.read(request, response);
            case Operation.WRITE -> files.write(request, response);
            case Operation.FLUSH -> files.flush(request);
            case Operation.FSYNC -> files.sync(request);
            case Operation.RELEASE -> files.release(request);
            case Operation.LSEEK -> files.seek(request, response);
            case Operation.FALLOCATE -> files.allocate(request);
            case Operation.GETATTR -> attributes.get(request, response);
            case Operation.SETATTR -> attributes.set(request, response);
            case Operation.GETXATTR -> attributes.getExtended(request, response);
            case Operation.SETXATTR -> attributes.setExtended(request);
            case Operation.LISTXATTR -> attributes.listExtended(request, response);
            case Operation.REMOVEXATTR -> attributes.removeExtended(request);
            case Operation.STATFS -> attributes.statistics(response);
            case Operation.OPENDIR -> directories.open(request, response);
            case Operation.READDIR -> directories.read(request, response, false);
            case Operation.READDIRPLUS -> directories.read(request, response, true);
            case Operation.RELEASEDIR -> directories.release(request);
            case Operation.FSYNCDIR -> attributes.syncDirectory(request);
            case Operation.GETLK -> locks.find(request, response);
            case Operation.SETLK -> locks.set(request, false, kernel.get());
            case Operation.SETLKW -> locks.set(request, true, kernel.get());
            case Operation.DESTROY -> {}
            // On ENOSYS the kernel falls back and does not send the operation again.
            default -> throw new ErrnoException(Errno.ENOSYS, "unsupported operation " + request.operation());
        }
    }

    @Override
    public void forget(long node, long count) {
        nodes.forget(node, count);
        files.forgotten(node);
    }

    @Override
    public int errno(FuseRequest request, Throwable failure) {
        int errno = Failures.errno(failure);
        if (errno == Errno.EIO) LOG.error("operation {} on {} failed", request.operation(), path(request), failure);
        return errno;
    }

    private String path(FuseRequest request) {
        return nodes.path(nodes.get(request.node())).map(EntryPath::toString).orElse("an unlinked file");
    }
}
