package dev.kelpfs.cli.rules;

import dev.kelpfs.testkit.Await;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.Set;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.keyverifier.AcceptAllServerKeyVerifier;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.sftp.client.SftpClient;
import org.apache.sshd.sftp.client.SftpClient.CloseableHandle;
import org.apache.sshd.sftp.client.SftpClient.CopyMode;
import org.apache.sshd.sftp.client.SftpClient.OpenMode;
import org.apache.sshd.sftp.client.SftpClientFactory;
import org.apache.sshd.sftp.common.SftpException;

/** Adapter for SFTP. */
final class SftpAdapter implements ProtocolAdapter {
    private final SshClient ssh = SshClient.setUpDefaultClient();
    private final ClientSession session;
    private final SftpClient files;

    SftpAdapter(int port) throws IOException {
        ssh.setServerKeyVerifier(AcceptAllServerKeyVerifier.INSTANCE);
        ssh.start();
        session = ssh.connect(AllProtocolsCluster.USER, "127.0.0.1", port)
                .verify(Await.MAX_TIMEOUT)
                .getSession();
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
            // Clients show this message to their users.
            if (e.getMessage().contains("General failure")) throw new AssertionError("rejected without a reason", e);
            throw new RejectedException(e.getStatus() + " " + e.getMessage());
        }
    }

    private void write(String path, OpenMode... modes) throws IOException {
        try (OutputStream out = files.write(path, modes)) {
            out.write(Operation.CONTENT.getBytes(StandardCharsets.UTF_8));
        }
    }

    @Override
    public void close() throws IOException {
        files.close();
        session.close();
        ssh.stop();
    }
}
