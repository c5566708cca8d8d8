package dev.kelpfs.cli.rules;

import dev.kelpfs.core.ServerAddress;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.EnumSet;
import java.util.Set;

/** Adapter for reading and copying through the Java NIO file system. */
final class NioAdapter extends PathClient implements ProtocolAdapter {
    private final FileSystem files;

    NioAdapter(ServerAddress filer) {
        files = Path.of(URI.create("kelp://" + filer.withBothPorts() + "/")).getFileSystem();
    }

    @Override
    public String name() {
        return "NIO";
    }

    @Override
    public Set<Operation> unsupported() {
        return EnumSet.complementOf(EnumSet.of(Operation.COPY_OUT));
    }

    @Override
    public void run(Operation operation, String from, String to) throws IOException {
        if (operation != Operation.COPY_OUT)
            throw new IllegalArgumentException(name() + " does not support " + operation);
        Files.copy(files.getPath(from), files.getPath(to));
    }

    @Override
    public void read(String path, int from, int count, OutputStream out) throws IOException {
        try (SeekableByteChannel channel = Files.newByteChannel(files.getPath(path))) {
            ProtocolAdapter.copy(Channels.newInputStream(channel.position(from)), count, out);
        }
    }

    @Override
    Path local(String path) {
        return files.getPath(path);
    }

    @Override
    String code(IOException failure) throws IOException {
        // Only a fault of the servers has a cause.
        if (!(failure instanceof FileSystemException) || failure.getCause() != null) throw failure;
        return failure.getClass().getSimpleName().replace("Exception", "");
    }

    @Override
    public void copy(String from, String to) throws Exception {
        call(() -> Files.copy(local(from), local(to), StandardCopyOption.REPLACE_EXISTING));
    }

    @Override
    public void close() throws IOException {
        files.close();
    }
}
