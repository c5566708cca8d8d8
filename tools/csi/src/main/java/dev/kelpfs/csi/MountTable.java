package dev.kelpfs.csi;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.mount.kernel.MountPoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Inspects and removes mounts without accessing them, which would block while their process is being replaced. Source: https://man7.org/linux/man-pages/man5/proc_pid_mountinfo.5.html */
final class MountTable {
    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");
    private static final int DEVICE = 2;
    private static final int DIRECTORY = 4;

    private MountTable() {}

    /** Returns the device numbers of the topmost mount at a directory, or empty if there is none. */
    static Optional<String> device(Path directory) throws IOException {
        Optional<String> device = Optional.empty();
        for (String line : new String(Files.readAllBytes(Path.of("/proc/self/mountinfo")), UTF_8)
                .lines()
                .toList()) {
            String[] fields = line.split(" ", -1);
            String path = ESCAPE.matcher(fields[DIRECTORY])
                    .replaceAll(
                            octal -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(octal.group(1), 8))));
            if (path.equals(directory.toString())) device = Optional.of(fields[DEVICE]);
        }
        return device;
    }

    static void bind(Path source, Path target, boolean isReadOnly) throws IOException {
        new MountPoint(target.toString(), source.toString(), "", true, isReadOnly).bind();
    }

    /** Removes the mount at a directory, if any. */
    static void unmount(Path directory) throws IOException {
        if (device(directory).isEmpty()) return;
        new MountPoint(directory.toString(), "", "", true, false).unmount();
        if (device(directory).isPresent()) throw new IOException(directory + " is still mounted");
    }
}
