package dev.kelpfs.admin.files;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/** Writes command output to a user-specified local file. */
public final class OutputFile {
    private OutputFile() {}

    /** Writes the content to a stream, which is closed afterwards. */
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /**
     * Creates or replaces a file. It is written as {@code <name>.part} and renamed once complete. Special files such as
     * {@code /dev/stdout} or a pipe are written directly. Symbolic links are followed.
     *
     * @param isPrivate whether the file is readable only by its owner
     * @throws IOException on failure, including if the name is a directory or a dangling link
     */
    public static void write(Path name, boolean isPrivate, Content content) throws IOException {
        if (Files.isSymbolicLink(name) && !Files.exists(name))
            throw new IOException(name + " is a dangling symbolic link");
        if (Files.isDirectory(name)) throw new IOException(name + " is a directory; expected a file name");
        if (Files.exists(name) && !Files.isRegularFile(name)) {
            try (OutputStream out = Files.newOutputStream(name, StandardOpenOption.WRITE)) {
                content.writeTo(out);
            }
            return;
        }
        Path file = Files.exists(name) ? name.toRealPath() : name;
        Path part = file.resolveSibling(file.getFileName() + ".part");
        try {
            Files.deleteIfExists(part);
            Files.createFile(part, attributes(part, isPrivate));
            try (OutputStream out = Files.newOutputStream(part)) {
                content.writeTo(out);
            }
            Files.move(part, file, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private static FileAttribute<?>[] attributes(Path file, boolean isPrivate) {
        boolean hasModes = file.getFileSystem().supportedFileAttributeViews().contains("posix");
        if (!isPrivate || !hasModes) return new FileAttribute<?>[0];
        return new FileAttribute<?>[] {
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
        };
    }
}
