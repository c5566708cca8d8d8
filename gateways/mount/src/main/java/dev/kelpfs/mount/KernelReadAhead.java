package dev.kelpfs.mount;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the kernel's read-ahead from its default of 128 KiB, which eliminates seven out of eight requests. This
 * requires root; other users keep the default.
 */
final class KernelReadAhead {
    private static final Logger LOG = LoggerFactory.getLogger(KernelReadAhead.class);
    private static final Path MOUNTS = Path.of("/proc/self/mountinfo");
    private static final Path DEVICES = Path.of("/sys/class/bdi");
    private static final byte[] READ_AHEAD_KB = "1024".getBytes(US_ASCII);
    private static final int DEVICE_COLUMN = 2;
    private static final int MOUNT_POINT_COLUMN = 4;

    private KernelReadAhead() {}

    static void increase(Disk disk, String directory) {
        try {
            String device = device(read(disk, MOUNTS), directory);
            if (device.isEmpty()) return;
            try (DiskFile setting = disk.open(DEVICES.resolve(device).resolve("read_ahead_kb"), Disk.Open.READ_WRITE)) {
                setting.write(ByteBuffer.wrap(READ_AHEAD_KB), 0);
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("cannot increase kernel read-ahead: {}", e.getMessage());
        }
    }

    /**
     * Returns the device number of a mount point, such as {@code 0:57}, or an empty string if it is not mounted.
     *
     * @param mounts mountinfo lines, with the device number in the third column and the mount point in the fifth, where
     *     a space is written as {@code \040}; see proc(5)
     */
    static String device(String mounts, String directory) {
        String device = "";
        for (String line : mounts.split("\n")) {
            String[] columns = line.split(" ");
            if (columns.length > MOUNT_POINT_COLUMN
                    && columns[MOUNT_POINT_COLUMN].replace("\\040", " ").equals(directory))
                device = columns[DEVICE_COLUMN];
        }
        return device;
    }

    private static String read(Disk disk, Path path) throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        try (DiskFile file = disk.open(path, Disk.Open.READ)) {
            ByteBuffer part = ByteBuffer.allocate(1 << 16);
            while (file.read(part, content.size()) > 0) {
                content.write(part.array(), 0, part.position());
                part.clear();
            }
        }
        return content.toString(UTF_8);
    }
}
