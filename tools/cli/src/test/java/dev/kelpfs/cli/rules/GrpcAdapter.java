package dev.kelpfs.cli.rules;

import dev.kelpfs.admin.files.MetadataFile;
import dev.kelpfs.cli.client.InProcessCluster;
import dev.kelpfs.client.Placement;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FullEntry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Adapter for the client library, which calls the filer over gRPC as the shell, {@code filer.copy}, Hadoop and Spark
 * do.
 */
record GrpcAdapter(FilerClient filer, InProcessCluster cluster, Path backup) implements ProtocolAdapter {
    private static final byte[] CONTENT = Operation.CONTENT.getBytes(StandardCharsets.UTF_8);

    @Override
    public String name() {
        return "gRPC";
    }

    @Override
    public Set<Operation> unsupported() {
        return EnumSet.of(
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
        try (InputStream in = filer.data().open(filer.find(path).orElseThrow(), from, count)) {
            ProtocolAdapter.copy(in, count, out);
        }
    }

    @Override
    public void run(Operation operation, String from, String to) throws Exception {
        try {
            switch (operation) {
                case UPLOAD, REPLACE ->
                    filer.data().store(to, new ByteArrayInputStream(CONTENT), Entry.getDefaultInstance());
                case RESTORE -> restore(to);
                case APPEND -> filer.append(to, List.of(filer.data().write(to, CONTENT, 0, Placement.DEFAULT, false)));
                case MOVE_IN,
                        MOVE_OVER,
                        MOVE_OUT,
                        MOVE_DIRECTORY_IN,
                        MOVE_DIRECTORY_OUT,
                        RENAME_DIRECTORY,
                        MOVE_ABOVE -> filer.rename(from, to);
                case DELETE, DELETE_ABOVE -> {
                    int slash = from.lastIndexOf('/');
                    filer.delete(DeleteEntryRequest.newBuilder()
                            .setDirectory(from.substring(0, slash))
                            .setName(from.substring(slash + 1))
                            .setIsDeleteData(true)
                            .setIsRecursive(operation == Operation.DELETE_ABOVE)
                            .build());
                }
                case PARTS, EDIT, COPY_IN, COPY_OVER, COPY_OUT, COPY_DIRECTORY_IN, DELETE_BATCH ->
                    throw new IllegalArgumentException(name() + " does not support " + operation);
            }
        } catch (FilerException e) {
            if (!e.changedNothing() || e.reason() == FilerException.Reason.BUSY) throw e;
            throw new RejectedException(e.reason().name(), e.getMessage());
        }
    }

    /** Restores the file's metadata with the shell. */
    private void restore(String path) throws Exception {
        int slash = path.lastIndexOf('/');
        Entry file = Entry.newBuilder()
                .setName(path.substring(slash + 1))
                .addChunks(filer.data().write(path, CONTENT, 0, Placement.DEFAULT, false))
                .setAttributes(FuseAttributes.newBuilder().setFileMode(0644).setFileSize(CONTENT.length))
                .build();
        MetadataFile.write(
                backup,
                sink -> sink.accept(FullEntry.newBuilder()
                        .setDir(path.substring(0, slash))
                        .setEntry(file)
                        .build()));
        InProcessCluster.ShellResult loaded = cluster.shell("fs.meta.load " + backup);
        if (!loaded.succeeded()) throw new RejectedException("failed", loaded.err());
    }
}
