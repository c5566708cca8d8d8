package dev.kelpfs.sftp;

import dev.kelpfs.nio.KelpFileChannel;
import dev.kelpfs.nio.KelpFileSystem;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.Channel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.FileSystemException;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.server.channel.ChannelSession;
import org.apache.sshd.server.command.Command;
import org.apache.sshd.sftp.common.SftpConstants;
import org.apache.sshd.sftp.common.SftpHelper;
import org.apache.sshd.sftp.server.DirectoryHandle;
import org.apache.sshd.sftp.server.FileHandle;
import org.apache.sshd.sftp.server.Handle;
import org.apache.sshd.sftp.server.SftpFileSystemAccessor;
import org.apache.sshd.sftp.server.SftpSubsystem;
import org.apache.sshd.sftp.server.SftpSubsystemConfigurator;
import org.apache.sshd.sftp.server.SftpSubsystemFactory;
import org.apache.sshd.sftp.server.SftpSubsystemProxy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The SFTP subsystem for a session's files. It differs from the SSH library's implementation in three ways: attributes
 * come from the open file rather than its path, a listing takes one filer request, and an upload is committed only if
 * the client closes it.
 */
final class TreeSubsystem extends SftpSubsystem {
    private static final Logger LOG = LoggerFactory.getLogger(TreeSubsystem.class);
    /** The highest status code that version 3 clients understand. */
    private static final int LAST_KNOWN_STATUS = SftpConstants.SSH_FX_OP_UNSUPPORTED;

    /** Process-wide counter that correlates client errors with log entries. */
    private static final AtomicLong FAULTS = new AtomicLong();

    private TreeSubsystem(ChannelSession channel, SftpSubsystemConfigurator configuration) {
        super(channel, configuration);
    }

    static SftpSubsystemFactory factory() {
        SftpSubsystemFactory factory = new SftpSubsystemFactory() {
            @Override
            public Command createSubsystem(ChannelSession channel) {
                return new TreeSubsystem(channel, this);
            }
        };
        factory.setFileSystemAccessor(new Accessor());
        return factory;
    }

    private static final class Accessor implements SftpFileSystemAccessor {
        @Override
        public SeekableByteChannel openFile(
                SftpSubsystemProxy subsystem,
                FileHandle handle,
                Path file,
                String name,
                Set<? extends OpenOption> options,
                FileAttribute<?>... attributes)
                throws IOException {
            Set<OpenOption> all = new HashSet<>(options);
            // The SSH library would append at the size that it sees, and overwrite other clients' appends.
            if (handle != null && handle.isOpenAppend()) all.add(StandardOpenOption.APPEND);
            return file.getFileSystem().provider().newByteChannel(file, all, attributes);
        }

        @Override
        public void syncFileData(
                SftpSubsystemProxy subsystem, FileHandle handle, Path file, String name, Channel channel)
                throws IOException {
            if (channel instanceof KelpFileChannel open && open.isWritable()) open.force(true);
        }

        @Override
        public void closeFile(
                SftpSubsystemProxy subsystem,
                FileHandle handle,
                Path file,
                String name,
                Channel channel,
                Set<? extends OpenOption> options)
                throws IOException {
            channel.close();
        }
    }

    @Override
    protected NavigableMap<String, Object> resolveFileAttributes(
            Path file, int flags, boolean neverFollows, LinkOption... options) throws IOException {
        return getAttributes(file, flags, options);
    }

    @Override
    protected NavigableMap<String, Object> getAttributes(Path file, int flags, LinkOption... options)
            throws IOException {
        return KelpFileSystem.attributes(file, options);
    }

    /** Describes {@code ..} like the directory itself, because a user may list a directory whose parent is hidden. */
    @Override
    protected void writeDirEntry(
            int id,
            DirectoryHandle directory,
            Map<String, Path> entries,
            Buffer buffer,
            int index,
            Path file,
            String name,
            LinkOption... options)
            throws IOException {
        super.writeDirEntry(
                id, directory, entries, buffer, index, name.equals("..") ? directory.getFile() : file, name, options);
    }

    @Override
    protected Map<String, Object> doFStat(int id, String handle, int flags) throws IOException {
        return validateHandle(handle, handles.get(handle), Handle.class) instanceof FileHandle file
                ? ((KelpFileChannel) file.getFileChannel()).attributes()
                : super.doFStat(id, handle, flags);
    }

    @Override
    protected void doFSetStat(int id, String handle, Map<String, ?> attributes) throws IOException {
        Handle known = validateHandle(handle, handles.get(handle), Handle.class);
        if (known instanceof FileHandle file
                && file.getFileChannel() instanceof KelpFileChannel channel
                && channel.isWritable()) {
            for (Map.Entry<String, ?> each : attributes.entrySet())
                channel.setAttribute(each.getKey(), each.getValue());
        } else {
            super.doFSetStat(id, handle, attributes);
        }
    }

    @Override
    protected void setFileAttributes(Path file, Map<String, ?> attributes, LinkOption... options) throws IOException {
        for (Map.Entry<String, ?> each : attributes.entrySet()) {
            file.getFileSystem().provider().setAttribute(file, each.getKey(), each.getValue(), options);
        }
    }

    /**
     * Maps status codes that SFTP version 3 lacks to a generic failure with a message, because most clients would show
     * them as "unknown status".
     */
    @Override
    protected void sendStatus(Buffer buffer, int id, int status, String message, String language) throws IOException {
        int known = status > LAST_KNOWN_STATUS && getVersion() <= SftpConstants.SFTP_V3
                ? SftpConstants.SSH_FX_FAILURE
                : status;
        super.sendStatus(buffer, id, known, message, language);
    }

    /**
     * Sends an error status and logs server faults. The SSH library's own logging is disabled because it reports every
     * client disconnect.
     */
    @Override
    protected void sendStatus(Buffer buffer, int id, Throwable failure, int command, Object... details)
            throws IOException {
        // Unwrap the failure: the filer rejects some changes only during the content upload.
        Throwable reported = SftpErrors.find(failure);
        int status = SftpHelper.resolveSubstatus(reported);
        if (SftpErrors.isExplained(reported) && ((FileSystemException) reported).getReason() != null) {
            sendStatus(buffer, id, status, ((FileSystemException) reported).getReason(), "");
        } else if (SftpErrors.isExplained(reported) || reported instanceof EOFException) {
            // Safe to delegate: the SSH library sends only the error type, not the details.
            super.sendStatus(buffer, id, reported, command, details);
        } else {
            // Internal errors can contain server addresses and other users' paths, so do not send them to the client.
            long number = FAULTS.incrementAndGet();
            if (failure instanceof IOException)
                LOG.warn("SFTP error #{}: {}", number, causeOf(reported).getMessage());
            else LOG.error("SFTP error #{}", number, failure);
            String reason = reported instanceof FileSystemException known ? known.getReason() : "internal server error";
            sendStatus(buffer, id, status, reason + "; see SFTP error #" + number + " in the server log", "");
        }
    }

    private static Throwable causeOf(Throwable fault) {
        return fault.getCause() == null ? fault : fault.getCause();
    }

    @Override
    public void destroy(ChannelSession channel) {
        // Close the file system first; otherwise the SSH library would close all handles normally and commit incomplete
        // uploads.
        if (fileSystem instanceof KelpFileSystem files) files.close();
        super.destroy(channel);
    }
}
