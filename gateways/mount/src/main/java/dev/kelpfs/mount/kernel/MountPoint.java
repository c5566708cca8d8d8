package dev.kelpfs.mount.kernel;

import java.io.EOFException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.List;
import java.util.Map;

/**
 * Mounts and unmounts a directory. Root does so directly; other users go through {@code fusermount3}, which passes the
 * connection back over a socket.
 *
 * @param directory the absolute path
 * @param source the source shown by {@code df} and {@code mount}
 * @param type the subtype shown after {@code fuse.}
 * @param allowsOthers whether users other than the caller can access the files
 */
public record MountPoint(String directory, String source, String type, boolean allowsOthers, boolean isReadOnly) {
    private static final long CLOEXEC = 0x80000;
    private static final long OPEN_FLAGS = CLOEXEC | 2;
    private static final int NOT_CONNECTED = 107;
    private static final long READ_ONLY = 1;
    private static final long NO_SETUID = 2;
    private static final long NO_DEVICES = 4;
    private static final long DETACH = 2;
    private static final long STREAM_CLOEXEC = 0x80001;
    private static final int INHERITED_FD = 3;
    private static final long REMOUNT = 32;
    private static final long BIND = 4096;

    /** Mounts the directory and returns the connection's file descriptor. */
    int mount() throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = SystemCalls.state(arena);
            return isRoot(state) ? mountAsRoot(arena, state) : mountAsUser(arena, state);
        }
    }

    private static boolean isRoot(MemorySegment state) {
        return (int) SystemCalls.call(SystemCalls.USER, state, 0, 0, 0, 0, 0) == 0;
    }

    private int mountAsRoot(Arena arena, MemorySegment state) throws IOException {
        int device = SystemCalls.require(
                "opening /dev/fuse (is the fuse kernel module loaded?)",
                SystemCalls.OPEN,
                state,
                text(arena, "/dev/fuse"),
                OPEN_FLAGS,
                0,
                0,
                0);
        String options = "fd=" + device + ",rootmode=40000,user_id=0,group_id=0,default_permissions,max_read="
                + KernelConnection.MAX_DATA_BYTES + (allowsOthers ? ",allow_other" : "");
        try {
            SystemCalls.require(
                    "mounting " + directory,
                    SystemCalls.MOUNT,
                    state,
                    text(arena, source),
                    text(arena, directory),
                    text(arena, "fuse." + type),
                    NO_SETUID | NO_DEVICES | (isReadOnly ? READ_ONLY : 0),
                    text(arena, options));
            return device;
        } catch (IOException e) {
            SystemCalls.call(SystemCalls.CLOSE, state, device, 0, 0, 0, 0);
            throw e;
        }
    }

    private int mountAsUser(Arena arena, MemorySegment state) throws IOException {
        MemorySegment sockets = arena.allocate(2L * Integer.BYTES);
        SystemCalls.require(
                "creating a socket pair", SystemCalls.SOCKET_PAIR, state, 1, STREAM_CLOEXEC, 0, sockets.address(), 0);
        int parentSocket = sockets.getAtIndex(ValueLayout.JAVA_INT, 0);
        int childSocket = sockets.getAtIndex(ValueLayout.JAVA_INT, 1);
        try {
            int process = startHelper(arena, state, childSocket);
            SystemCalls.call(SystemCalls.CLOSE, state, childSocket, 0, 0, 0, 0);
            childSocket = -1;
            int device = receive(parentSocket);
            SystemCalls.call(SystemCalls.WAITPID, state, process, 0, 0, 0, 0);
            if (device >= 0) return device;
            throw new IOException("fusermount3 failed to mount " + directory
                    + "; see its output above. -allowOthers requires root, or user_allow_other in /etc/fuse.conf");
        } finally {
            SystemCalls.call(SystemCalls.CLOSE, state, parentSocket, 0, 0, 0, 0);
            if (childSocket >= 0) SystemCalls.call(SystemCalls.CLOSE, state, childSocket, 0, 0, 0, 0);
        }
    }

    private int startHelper(Arena arena, MemorySegment state, int socket) throws IOException {
        String options = (isReadOnly ? "ro" : "rw") + ",nosuid,nodev,default_permissions,max_read="
                + KernelConnection.MAX_DATA_BYTES + ",fsname=" + source.replace(",", "\\,") + ",subtype=" + type
                + (allowsOthers ? ",allow_other" : "");
        try {
            return ChildProcess.start(
                    arena,
                    state,
                    List.of("fusermount3", "-o", options, "--", directory),
                    List.of("_FUSE_COMMFD=" + INHERITED_FD, "PATH=/usr/sbin:/usr/bin:/sbin:/bin"),
                    Map.of(INHERITED_FD, socket));
        } catch (IOException e) {
            throw new IOException(
                    "cannot start fusermount3, which non-root users need to mount;"
                            + " install the fuse3 package or mount as root",
                    e);
        }
    }

    /** Returns the descriptor that the helper sends, or -1 if it exits without sending one. */
    private static int receive(int socket) throws IOException {
        try {
            return new DescriptorSocket(socket).receive().descriptor();
        } catch (EOFException e) {
            return DescriptorSocket.NONE;
        }
    }

    /** Returns whether the previous mount process exited without unmounting, so that every access fails. */
    public boolean isDead() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = SystemCalls.state(arena);
            int opened = (int) SystemCalls.call(SystemCalls.OPEN, state, text(arena, directory), CLOEXEC, 0, 0, 0);
            if (opened < 0) return SystemCalls.errno(state) == NOT_CONNECTED;
            SystemCalls.call(SystemCalls.CLOSE, state, opened, 0, 0, 0, 0);
            return false;
        }
    }

    /** Makes the mount at {@link #source}, a directory, also appear at this directory. Requires root. */
    public void bind() throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = SystemCalls.state(arena);
            long target = text(arena, directory);
            SystemCalls.require(
                    "binding " + directory, SystemCalls.MOUNT, state, text(arena, source), target, 0, BIND, 0);
            if (!isReadOnly) return;
            try {
                long flags = REMOUNT | BIND | READ_ONLY | NO_SETUID | NO_DEVICES;
                SystemCalls.require(
                        "making " + directory + " read-only", SystemCalls.MOUNT, state, 0, target, 0, flags, 0);
            } catch (IOException e) {
                unmount();
                throw e;
            }
        }
    }

    /** Detaches the directory, even if it is in use. Does nothing if it is not mounted. */
    public void unmount() throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = SystemCalls.state(arena);
            if (isRoot(state)) {
                SystemCalls.call(SystemCalls.UNMOUNT, state, text(arena, directory), DETACH, 0, 0, 0);
                return;
            }
        }
        new ProcessBuilder("fusermount3", "-u", "-z", "-q", "--", directory)
                .inheritIO()
                .start()
                .onExit()
                .join();
    }

    private static long text(Arena arena, String text) {
        return arena.allocateFrom(text).address();
    }
}
