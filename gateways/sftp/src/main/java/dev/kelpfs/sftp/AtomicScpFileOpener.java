package dev.kelpfs.sftp;

import dev.kelpfs.nio.KelpFileChannel;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Set;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.scp.common.helpers.DefaultScpFileOpener;

/** Stores a file uploaded with the legacy {@code scp} protocol only if all declared bytes were received. */
final class AtomicScpFileOpener extends DefaultScpFileOpener {
    @Override
    public OutputStream openWrite(
            Session session, Path file, long size, Set<PosixFilePermission> permissions, OpenOption... options)
            throws IOException {
        KelpFileChannel channel = (KelpFileChannel) file.getFileSystem()
                .provider()
                .newByteChannel(
                        file,
                        Set.of(
                                StandardOpenOption.WRITE,
                                StandardOpenOption.CREATE,
                                StandardOpenOption.TRUNCATE_EXISTING));
        return new FilterOutputStream(Channels.newOutputStream(channel)) {
            private long written;

            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int count) throws IOException {
                out.write(bytes, from, count);
                written += count;
            }

            @Override
            public void close() throws IOException {
                if (written != size) channel.abort();
                super.close();
            }
        };
    }
}
