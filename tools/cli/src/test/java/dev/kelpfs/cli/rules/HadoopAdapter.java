package dev.kelpfs.cli.rules;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.hadoop.KelpFileSystem;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.Set;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Options.Rename;
import org.apache.hadoop.fs.Path;

/** Adapter for the Hadoop file system. */
final class HadoopAdapter implements ProtocolAdapter {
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
            throw new RejectedException(e.getMessage());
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

    @Override
    public void close() throws IOException {
        files.close();
    }
}
