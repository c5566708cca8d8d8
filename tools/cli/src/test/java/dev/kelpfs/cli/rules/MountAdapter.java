package dev.kelpfs.cli.rules;

import dev.kelpfs.client.Placement;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.mount.Mount;
import dev.kelpfs.mount.MountOptions;
import dev.kelpfs.mount.filer.IdMap;
import dev.kelpfs.mount.kernel.Restart;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** Adapter for plain file access through a FUSE mount. */
final class MountAdapter extends PathClient implements ProtocolAdapter {
    private static final String FAILURE = "Input/output error";

    /** The errno that Java reports with an exception type or a message. */
    private static final Map<String, String> ERRNOS = Map.of(
            "NoSuchFileException",
            "ENOENT",
            "AccessDeniedException",
            "EACCES",
            "AtomicMoveNotSupportedException",
            "EXDEV",
            "Invalid cross-device link",
            "EXDEV",
            "Operation not permitted",
            "EPERM",
            "Operation not supported",
            "ENOTSUP",
            "Disk quota exceeded",
            "EDQUOT",
            "No space left on device",
            "ENOSPC");

    private final Path directory;
    private final Mount mount;

    MountAdapter(FilerClient filer, Path directory, Path spool) throws IOException {
        this(filer, directory, spool, Duration.ofSeconds(1));
    }

    MountAdapter(FilerClient filer, Path directory, Path spool, Duration cacheTtl) throws IOException {
        this.directory = Files.createDirectory(directory);
        this.mount = Mount.open(
                filer,
                new MountOptions(
                        "/",
                        directory.toString(),
                        "rules",
                        Placement.DEFAULT,
                        1 << 20,
                        32 << 20,
                        false,
                        false,
                        IdMap.parse(""),
                        IdMap.parse(""),
                        0755,
                        false,
                        cacheTtl.toNanos(),
                        spool),
                RealDisk.create(),
                InstantSource.system(),
                Ticker.system(),
                new Random(),
                Restart.NONE);
    }

    static boolean isAvailable() {
        boolean mayMount =
                System.getProperty("user.name").equals("root") || Files.isExecutable(Path.of("/usr/bin/fusermount3"));
        return mayMount && Files.isWritable(Path.of("/dev/fuse"));
    }

    @Override
    public String name() {
        return "mount";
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
                Operation.DELETE_ABOVE);
    }

    @Override
    public void read(String path, int from, int count, OutputStream out) throws Exception {
        try (FileChannel file = FileChannel.open(local(path))) {
            ProtocolAdapter.copy(Channels.newInputStream(file.position(from)), count, out);
        }
    }

    @Override
    public void run(Operation operation, String from, String to) throws Exception {
        try {
            switch (operation) {
                case UPLOAD -> {
                    write(to, StandardOpenOption.CREATE_NEW);
                    // Applications mark a file as complete by making it read-only.
                    Files.setPosixFilePermissions(local(to), PosixFilePermissions.fromString("r--r--r--"));
                }
                case REPLACE -> write(to, StandardOpenOption.TRUNCATE_EXISTING);
                case APPEND -> write(to, StandardOpenOption.APPEND);
                case EDIT -> {
                    try (FileChannel file = FileChannel.open(local(to), StandardOpenOption.WRITE)) {
                        file.write(StandardCharsets.UTF_8.encode(Operation.CONTENT), 1);
                    }
                }
                case MOVE_IN,
                        MOVE_OVER,
                        MOVE_OUT,
                        MOVE_DIRECTORY_IN,
                        MOVE_DIRECTORY_OUT,
                        RENAME_DIRECTORY,
                        MOVE_ABOVE -> Files.move(local(from), local(to), StandardCopyOption.ATOMIC_MOVE);
                case DELETE -> Files.delete(local(from));
                case RESTORE, PARTS, COPY_IN, COPY_OVER, COPY_OUT, COPY_DIRECTORY_IN, DELETE_BATCH, DELETE_ABOVE ->
                    throw new IllegalArgumentException(name() + " does not support " + operation);
            }
        } catch (IOException e) {
            throw new RejectedException(code(e), e.toString());
        }
    }

    @Override
    Path local(String path) {
        return directory.resolve(path.substring(1));
    }

    private void write(String path, OpenOption how) throws IOException {
        Files.write(local(path), Operation.CONTENT.getBytes(StandardCharsets.UTF_8), how, StandardOpenOption.WRITE);
    }

    @Override
    String code(IOException failure) throws IOException {
        String text = failure.toString();
        if (text.contains(FAILURE)) throw failure;
        return ERRNOS.keySet().stream()
                .filter(text::contains)
                .map(ERRNOS::get)
                .findAny()
                .orElse(text);
    }

    @Override
    public void close() throws IOException {
        mount.close();
    }
}
