package dev.kelpfs.system;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.sshd.sftp.client.SftpClient;
import org.apache.sshd.sftp.client.SftpClient.OpenMode;
import org.apache.sshd.sftp.client.extensions.openssh.OpenSSHFsyncExtension;

/** One adapter's way of writing to open files. Names are relative to the filer's root. */
interface OpenFileClient {
    enum Mode {
        /** Creates the file or replaces its content. */
        REPLACE,
        APPEND,
        /** Keeps the content, for writes at any offset. */
        UPDATE
    }

    interface Writer extends Closeable {
        /** Writes at an offset, which is the end of the file unless the mode is {@link Mode#UPDATE}. */
        void write(long offset, byte[] bytes) throws IOException;

        void truncate(long size) throws IOException;

        /** Makes the writes durable. */
        void sync() throws IOException;
    }

    Writer open(String name, Mode mode) throws IOException;

    byte[] read(String name) throws IOException;

    void truncate(String name, long size) throws IOException;

    void rename(String from, String to) throws IOException;

    void delete(String name) throws IOException;

    /** Uses {@code java.nio.file}, on Kelp's provider or on a mount. */
    record Nio(Path root) implements OpenFileClient {
        @Override
        public Writer open(String name, Mode mode) throws IOException {
            FileChannel channel = FileChannel.open(
                    root.resolve(name),
                    switch (mode) {
                        case REPLACE -> Set.of(WRITE, CREATE, TRUNCATE_EXISTING);
                        case APPEND -> Set.of(APPEND);
                        case UPDATE -> Set.of(WRITE);
                    });
            return new Writer() {
                @Override
                public void write(long offset, byte[] bytes) throws IOException {
                    if (mode != Mode.APPEND) channel.position(offset);
                    for (ByteBuffer rest = ByteBuffer.wrap(bytes); rest.hasRemaining(); ) channel.write(rest);
                }

                @Override
                public void truncate(long size) throws IOException {
                    channel.truncate(size);
                }

                @Override
                public void sync() throws IOException {
                    channel.force(true);
                }

                @Override
                public void close() throws IOException {
                    channel.close();
                }
            };
        }

        @Override
        public byte[] read(String name) throws IOException {
            return Files.readAllBytes(root.resolve(name));
        }

        @Override
        public void truncate(String name, long size) throws IOException {
            try (Writer file = open(name, Mode.UPDATE)) {
                file.truncate(size);
            }
        }

        @Override
        public void rename(String from, String to) throws IOException {
            Files.move(root.resolve(from), root.resolve(to));
        }

        @Override
        public void delete(String name) throws IOException {
            Files.delete(root.resolve(name));
        }
    }

    record Sftp(SftpClient sftp) implements OpenFileClient {
        private static final int PACKET_BYTES = 32_000;

        @Override
        public Writer open(String name, Mode mode) throws IOException {
            SftpClient.CloseableHandle handle = sftp.open(
                    name,
                    switch (mode) {
                        case REPLACE -> EnumSet.of(OpenMode.Write, OpenMode.Create, OpenMode.Truncate);
                        case APPEND -> EnumSet.of(OpenMode.Write, OpenMode.Append);
                        case UPDATE -> EnumSet.of(OpenMode.Write);
                    });
            return new Writer() {
                @Override
                public void write(long offset, byte[] bytes) throws IOException {
                    for (int at = 0; at < bytes.length; at += PACKET_BYTES)
                        sftp.write(handle, offset + at, bytes, at, Math.min(PACKET_BYTES, bytes.length - at));
                }

                @Override
                public void truncate(long size) throws IOException {
                    sftp.setStat(handle, new SftpClient.Attributes().size(size));
                }

                @Override
                public void sync() throws IOException {
                    sftp.getExtension(OpenSSHFsyncExtension.class).fsync(handle);
                }

                @Override
                public void close() throws IOException {
                    handle.close();
                }
            };
        }

        @Override
        public byte[] read(String name) throws IOException {
            try (InputStream in = sftp.read(name)) {
                return in.readAllBytes();
            }
        }

        @Override
        public void truncate(String name, long size) throws IOException {
            sftp.setStat(name, new SftpClient.Attributes().size(size));
        }

        @Override
        public void rename(String from, String to) throws IOException {
            sftp.rename(from, to);
        }

        @Override
        public void delete(String name) throws IOException {
            sftp.remove(name);
        }
    }

    /** Writes only sequentially, and as a file's exclusive writer. */
    record Hadoop(FileSystem files) implements OpenFileClient {
        private static org.apache.hadoop.fs.Path path(String name) {
            return new org.apache.hadoop.fs.Path("/" + name);
        }

        @Override
        public Writer open(String name, Mode mode) throws IOException {
            FSDataOutputStream out = switch (mode) {
                case REPLACE -> files.create(path(name), true);
                case APPEND -> files.append(path(name));
                case UPDATE -> throw new UnsupportedOperationException();
            };
            return new Writer() {
                @Override
                public void write(long offset, byte[] bytes) throws IOException {
                    out.write(bytes);
                }

                @Override
                public void truncate(long size) {
                    throw new UnsupportedOperationException();
                }

                @Override
                public void sync() throws IOException {
                    out.hsync();
                }

                @Override
                public void close() throws IOException {
                    out.close();
                }
            };
        }

        @Override
        public byte[] read(String name) throws IOException {
            try (InputStream in = files.open(path(name))) {
                return in.readAllBytes();
            }
        }

        @Override
        public void truncate(String name, long size) throws IOException {
            files.truncate(path(name), size);
        }

        @Override
        public void rename(String from, String to) throws IOException {
            if (!files.rename(path(from), path(to))) throw new IOException("cannot rename " + from);
        }

        @Override
        public void delete(String name) throws IOException {
            if (!files.delete(path(name), false)) throw new IOException("cannot delete " + name);
        }
    }
}
