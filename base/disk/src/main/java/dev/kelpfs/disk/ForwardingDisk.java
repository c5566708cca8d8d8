package dev.kelpfs.disk;

import dev.kelpfs.disk.Disk.DiskLock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A disk that forwards all calls to a delegate; subclasses override individual methods. Thread-safe if the delegate is.
 */
public class ForwardingDisk implements Disk {
    private final Disk delegate;
    private final UnaryOperator<DiskFile> wrapper;

    public ForwardingDisk(Disk delegate) {
        this(delegate, UnaryOperator.identity());
    }

    /**
     * Creates a forwarding disk that wraps opened files.
     *
     * @param wrapper wraps each opened file, typically in a {@link ForwardingFile}
     */
    public ForwardingDisk(Disk delegate, UnaryOperator<DiskFile> wrapper) {
        this.delegate = delegate;
        this.wrapper = wrapper;
    }

    @Override
    public DiskFile open(Path path, Open mode) throws IOException {
        return wrapper.apply(delegate.open(path, mode));
    }

    @Override
    public boolean exists(Path path) {
        return delegate.exists(path);
    }

    @Override
    public Optional<Object> identity(Path path) {
        return delegate.identity(path);
    }

    @Override
    public boolean isDirectory(Path path) {
        return delegate.isDirectory(path);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        return delegate.list(directory);
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        delegate.createDirectories(directory);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        delegate.rename(from, to);
    }

    @Override
    public void delete(Path path) throws IOException {
        delegate.delete(path);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        delegate.syncDirectory(directory);
    }

    @Override
    public DiskSpace space(Path path) throws IOException {
        return delegate.space(path);
    }

    @Override
    public long modifiedEpochSeconds(Path path) throws IOException {
        return delegate.modifiedEpochSeconds(path);
    }

    @Override
    public void setModified(Path path, long epochSeconds) throws IOException {
        delegate.setModified(path, epochSeconds);
    }

    @Override
    public boolean isWritable(Path path) {
        return delegate.isWritable(path);
    }

    @Override
    public Optional<Object> device(Path path) {
        return delegate.device(path);
    }

    @Override
    public Optional<String> fingerprint(Path path) throws IOException {
        return delegate.fingerprint(path);
    }

    @Override
    public void createPrivateDirectory(Path directory) throws IOException {
        delegate.createPrivateDirectory(directory);
    }

    @Override
    public void setPermissions(Path path, int mode) throws IOException {
        delegate.setPermissions(path, mode);
    }

    @Override
    public boolean isSocket(Path path) {
        return delegate.isSocket(path);
    }

    @Override
    public DiskLock lock(Path path, String owner) throws IOException {
        return delegate.lock(path, owner);
    }
}
