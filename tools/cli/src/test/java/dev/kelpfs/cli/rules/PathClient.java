package dev.kelpfs.cli.rules;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** A client that uses {@link Files}, on Kelp's provider or on a mount. */
abstract class PathClient implements FileClient {
    abstract Path local(String path);

    /** Returns the code of a rejection, or throws the exception if it reports a fault. */
    abstract String code(IOException failure) throws IOException;

    final <T> T call(Callable<T> request) throws Exception {
        try {
            return request.call();
        } catch (IOException e) {
            throw new RejectedException(code(e), e.toString());
        }
    }

    @Override
    public void write(String path, byte[] content) throws Exception {
        call(() -> Files.write(local(path), content));
    }

    @Override
    public byte[] read(String path) throws Exception {
        return call(() -> Files.readAllBytes(local(path)));
    }

    @Override
    public Map<String, Long> list(String directory) throws Exception {
        return call(() -> {
            Map<String, Long> sizes = new TreeMap<>();
            try (Stream<Path> entries = Files.list(local(directory))) {
                for (Path entry : entries.toList())
                    sizes.put(entry.getFileName().toString(), Files.isDirectory(entry) ? DIRECTORY : Files.size(entry));
            }
            return sizes;
        });
    }

    @Override
    public void delete(String path) throws Exception {
        call(() -> {
            Files.delete(local(path));
            return path;
        });
    }

    @Override
    public void rename(String from, String to) throws Exception {
        call(() -> Files.move(local(from), local(to), StandardCopyOption.ATOMIC_MOVE));
    }

    @Override
    public void append(String path, byte[] content) throws Exception {
        call(() -> Files.write(local(path), content, StandardOpenOption.APPEND));
    }

    @Override
    public void truncate(String path, long size) throws Exception {
        call(() -> {
            try (FileChannel file = FileChannel.open(local(path), StandardOpenOption.WRITE)) {
                return file.truncate(size);
            }
        });
    }

    @Override
    public void link(String existing, String path) throws Exception {
        call(() -> Files.createLink(local(path), local(existing)));
    }

    @Override
    public void setModified(String path, Instant time) throws Exception {
        call(() -> Files.setLastModifiedTime(local(path), FileTime.from(time)));
    }
}
