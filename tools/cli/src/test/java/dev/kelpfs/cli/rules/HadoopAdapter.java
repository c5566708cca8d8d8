package dev.kelpfs.cli.rules;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.hadoop.KelpFileSystem;
import java.io.ByteArrayOutputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Options.Rename;
import org.apache.hadoop.fs.Path;

/** Adapter for the Hadoop file system. */
final class HadoopAdapter implements ProtocolAdapter, FileClient {
    private static final String RULE_MESSAGES = "(?s).*(read only|name too long|not permitted).*";

    private final FileSystem files;

    HadoopAdapter(ServerAddress filer) throws IOException {
        Configuration configuration = new Configuration();
        configuration.setInt("fs.seaweed.filer.port.grpc", filer.grpcPort());
        files = new KelpFileSystem();
        files.initialize(URI.create("seaweedfs://" + filer.http()), configuration);
    }

    @Override
    public String name() {
        return "Hadoop";
    }

    @Override
    public Set<Operation> unsupported() {
        return EnumSet.of(
                Operation.RESTORE,
                Operation.PARTS,
                Operation.COPY_IN,
                Operation.COPY_OVER,
                Operation.COPY_OUT,
                Operation.COPY_DIRECTORY_IN,
                Operation.DELETE_BATCH,
                Operation.EDIT);
    }

    @Override
    public void read(String path, int from, int count, OutputStream out) throws Exception {
        try (FSDataInputStream in = files.open(new Path(path))) {
            in.seek(from);
            ProtocolAdapter.copy(in, count, out);
        }
    }

    @Override
    public void run(Operation operation, String from, String to) throws Exception {
        try {
            switch (operation) {
                case UPLOAD -> write(files.create(new Path(to), false));
                case REPLACE -> write(files.create(new Path(to), true));
                case APPEND -> write(files.append(new Path(to)));
                case MOVE_IN,
                        MOVE_OVER,
                        MOVE_OUT,
                        MOVE_DIRECTORY_IN,
                        MOVE_DIRECTORY_OUT,
                        RENAME_DIRECTORY,
                        MOVE_ABOVE -> move(from, to);
                case DELETE, DELETE_ABOVE -> {
                    if (!files.delete(new Path(from), true)) throw new FileNotFoundException(from);
                }
                case RESTORE, PARTS, EDIT, COPY_IN, COPY_OVER, COPY_OUT, COPY_DIRECTORY_IN, DELETE_BATCH ->
                    throw new IllegalArgumentException(name() + " does not support " + operation);
            }
        } catch (IOException e) {
            // Hadoop has no dedicated exception for rule violations.
            if (!e.getMessage().matches(RULE_MESSAGES)) throw e;
            throw new RejectedException(e.getClass().getSimpleName(), e.getMessage());
        }
    }

    private static void write(FSDataOutputStream out) throws IOException {
        try (out) {
            out.write(Operation.CONTENT.getBytes(StandardCharsets.UTF_8));
        }
    }

    @SuppressWarnings("deprecation")
    private void move(String from, String to) throws IOException {
        ((KelpFileSystem) files).rename(new Path(from), new Path(to), Rename.OVERWRITE);
    }

    private interface Request {
        void send() throws IOException;
    }

    private static void send(Request request) throws IOException, RejectedException {
        try {
            request.send();
        } catch (FilerException e) {
            if (!e.changedNothing() || e.reason() == FilerException.Reason.UNREACHABLE) throw e;
            throw new RejectedException(e.reason().name(), e.getMessage());
        } catch (IOException e) {
            if (e.getClass() == IOException.class) throw e;
            throw new RejectedException(e.getClass().getSimpleName().replace("Exception", ""), e.getMessage());
        }
    }

    @Override
    public void write(String path, byte[] content) throws Exception {
        send(() -> {
            try (OutputStream out = files.create(new Path(path), true)) {
                out.write(content);
            }
        });
    }

    @Override
    public void append(String path, byte[] content) throws Exception {
        send(() -> {
            try (OutputStream out = files.append(new Path(path))) {
                out.write(content);
            }
        });
    }

    @Override
    public byte[] read(String path) throws Exception {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        send(() -> {
            try (FSDataInputStream in = files.open(new Path(path))) {
                in.transferTo(content);
            }
        });
        return content.toByteArray();
    }

    @Override
    public Map<String, Long> list(String directory) throws Exception {
        Map<String, Long> sizes = new TreeMap<>();
        send(() -> {
            for (FileStatus entry : files.listStatus(new Path(directory)))
                sizes.put(entry.getPath().getName(), entry.isDirectory() ? DIRECTORY : entry.getLen());
        });
        return sizes;
    }

    @Override
    public void delete(String path) throws Exception {
        send(() -> {
            if (!files.delete(new Path(path), false)) throw new FileNotFoundException(path);
        });
    }

    @Override
    public void rename(String from, String to) throws Exception {
        send(() -> move(from, to));
    }

    @Override
    public void truncate(String path, long size) throws Exception {
        send(() -> files.truncate(new Path(path), size));
    }

    @Override
    public void setModified(String path, Instant time) throws Exception {
        send(() -> files.setTimes(new Path(path), time.toEpochMilli(), -1));
    }

    @Override
    public void close() throws IOException {
        files.close();
    }
}
