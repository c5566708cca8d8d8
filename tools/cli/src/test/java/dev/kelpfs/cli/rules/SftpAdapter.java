package dev.kelpfs.cli.rules;

import dev.kelpfs.testkit.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.keyverifier.AcceptAllServerKeyVerifier;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.sftp.client.SftpClient;
import org.apache.sshd.sftp.client.SftpClient.CloseableHandle;
import org.apache.sshd.sftp.client.SftpClient.CopyMode;
import org.apache.sshd.sftp.client.SftpClient.OpenMode;
import org.apache.sshd.sftp.client.SftpClientFactory;
import org.apache.sshd.sftp.common.SftpConstants;
import org.apache.sshd.sftp.common.SftpException;

/** Adapter for SFTP. */
final class SftpAdapter implements ProtocolAdapter, FileClient {
    private final SshClient ssh = SshClient.setUpDefaultClient();
    private final ClientSession session;
    private final SftpClient files;

    SftpAdapter(int port) throws IOException {
        this(port, AllProtocolsCluster.USER);
    }

    SftpAdapter(int port, String user) throws IOException {
        ssh.setServerKeyVerifier(AcceptAllServerKeyVerifier.INSTANCE);
        ssh.start();
        session = ssh.connect(user, "127.0.0.1", port).verify(Await.MAX_TIMEOUT).getSession();
        session.addPasswordIdentity(AllProtocolsCluster.SECRET);
        session.auth().verify(Await.MAX_TIMEOUT);
        files = SftpClientFactory.instance().createSftpClient(session);
    }

    @Override
    public String name() {
        return "SFTP";
    }

    @Override
    public boolean hasUsers() {
        return true;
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
        byte[] buffer = new byte[32 << 10];
        try (CloseableHandle file = files.open(path, OpenMode.Read)) {
            for (int done = 0; done < count; ) {
                int bytes = files.read(file, from + done, buffer, 0, Math.min(buffer.length, count - done));
                if (bytes < 0) return;
                out.write(buffer, 0, bytes);
                done += bytes;
            }
        }
    }

    @Override
    public void run(Operation operation, String from, String to) throws Exception {
        try {
            switch (operation) {
                case UPLOAD, REPLACE -> write(to, OpenMode.Write, OpenMode.Create, OpenMode.Truncate);
                case APPEND -> write(to, OpenMode.Write, OpenMode.Append);
                case EDIT -> {
                    try (CloseableHandle file = files.open(to, OpenMode.Write)) {
                        files.write(file, 1, Operation.CONTENT.getBytes(StandardCharsets.UTF_8));
                    }
                }
                case MOVE_IN, MOVE_OUT, MOVE_DIRECTORY_IN, MOVE_DIRECTORY_OUT, RENAME_DIRECTORY, MOVE_ABOVE ->
                    files.rename(from, to);
                case MOVE_OVER -> files.rename(from, to, CopyMode.Overwrite);
                case DELETE -> files.remove(from);
                case RESTORE, PARTS, COPY_IN, COPY_OVER, COPY_OUT, COPY_DIRECTORY_IN, DELETE_BATCH, DELETE_ABOVE ->
                    throw new IllegalArgumentException(name() + " does not support " + operation);
            }
        } catch (SftpException e) {
            throw rejection(e);
        }
    }

    private static RejectedException rejection(SftpException failure) {
        // Clients show this message to their users.
        if (failure.getMessage().contains("General failure"))
            throw new AssertionError("rejected without a reason", failure);
        return new RejectedException(
                SftpConstants.getStatusName(failure.getStatus()).replace("SSH_FX_", ""), failure.getMessage());
    }

    private interface Request {
        void send() throws IOException;
    }

    /** Sends one request at a time, because the server reuses handles, and the client may close a failed one twice. */
    private synchronized void send(Request request) throws IOException, RejectedException {
        try {
            request.send();
        } catch (SftpException e) {
            throw rejection(e);
        } catch (UncheckedIOException e) {
            if (e.getCause() instanceof SftpException cause) throw rejection(cause);
            throw e;
        }
    }

    private void write(String path, OpenMode... modes) throws IOException {
        write(path, Operation.CONTENT.getBytes(StandardCharsets.UTF_8), modes);
    }

    private void write(String path, byte[] content, OpenMode[] modes) throws IOException {
        try (OutputStream out = files.write(path, modes)) {
            out.write(content);
        }
    }

    @Override
    public void write(String path, byte[] content) throws Exception {
        send(() -> write(path, content, new OpenMode[] {OpenMode.Write, OpenMode.Create, OpenMode.Truncate}));
    }

    @Override
    public void append(String path, byte[] content) throws Exception {
        send(() -> write(path, content, new OpenMode[] {OpenMode.Write, OpenMode.Append}));
    }

    @Override
    public byte[] read(String path) throws Exception {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        send(() -> {
            try (InputStream in = files.read(path)) {
                in.transferTo(content);
            }
        });
        return content.toByteArray();
    }

    @Override
    public Map<String, Long> list(String directory) throws Exception {
        Map<String, Long> sizes = new TreeMap<>();
        send(() -> {
            for (SftpClient.DirEntry entry : files.readDir(directory))
                sizes.put(
                        entry.getFilename(),
                        entry.getAttributes().isDirectory()
                                ? DIRECTORY
                                : entry.getAttributes().getSize());
        });
        sizes.keySet().removeAll(Set.of(".", ".."));
        return sizes;
    }

    @Override
    public void delete(String path) throws Exception {
        send(() -> {
            if (files.lstat(path).isDirectory()) files.rmdir(path);
            else files.remove(path);
        });
    }

    @Override
    public void rename(String from, String to) throws Exception {
        send(() -> files.rename(from, to, CopyMode.Atomic, CopyMode.Overwrite));
    }

    @Override
    public void truncate(String path, long size) throws Exception {
        send(() -> files.setStat(path, new SftpClient.Attributes().size(size)));
    }

    @Override
    public void link(String existing, String path) throws Exception {
        send(() -> files.link(path, existing, false));
    }

    @Override
    public void setModified(String path, Instant time) throws Exception {
        send(() -> files.setStat(
                path,
                new SftpClient.Attributes().accessTime(FileTime.from(time)).modifyTime(FileTime.from(time))));
    }

    @Override
    public void close() throws IOException {
        files.close();
        session.close();
        ssh.stop();
    }
}
