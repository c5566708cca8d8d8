package dev.kelpfs.cli.rules;

import dev.kelpfs.core.ServerAddress;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;

/** Adapter for reading and copying through the Java NIO file system. */
final class NioAdapter implements ProtocolAdapter {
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
    public void close() throws IOException {
        files.close();
    }
}
