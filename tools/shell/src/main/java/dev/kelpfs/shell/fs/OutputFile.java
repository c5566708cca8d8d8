package dev.kelpfs.shell.fs;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/** Writes the local files that users name for the output of a command. */
public final class OutputFile {
    private OutputFile() {}

    /** Writes the content to a stream, which is closed afterwards. */
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /**
     * Makes a file, or replaces one. It has its name only when it is complete; until then it is called {@code <name>.part}. What is no
     * file, such as {@code /dev/stdout} or a pipe, stays and gets the bytes as they come. Behind a symbolic link, its target is written.
     *
     * @param isPrivate whether only its owner may read a file
     * @throws IOException also if the name is that of a directory, or a link to nothing
     */
    public static void write(Path name, boolean isPrivate, Content content) throws IOException {
        if (Files.isSymbolicLink(name) && !Files.exists(name)) throw new IOException(name + " is a dangling symbolic link");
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
        return new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))};
    }
}
