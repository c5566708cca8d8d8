package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.config.CommaList;
import dev.kelpfs.disk.Disk;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares directories given by flags: expands a leading {@code ~} to a home directory, and creates missing directories
 * along with their parents.
 */
final class DirectoryFlags {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryFlags.class);
    private static final Path PASSWORD_FILE = Path.of("/etc/passwd");
    private static final int HOME_COLUMN = 5;

    private final ProcessContext context;

    DirectoryFlags(ProcessContext context) {
        this.context = context;
    }

    /**
     * Prepares each directory in a comma-separated list. An empty list selects the temporary directory.
     *
     * @param flag the flag name, for messages
     */
    List<Path> prepareAll(String flag, String list) throws StartException {
        List<Path> directories = new ArrayList<>();
        for (String item : list.split(",")) {
            if (!item.isBlank()) directories.add(prepare(flag, item.strip()));
        }
        return directories.isEmpty() ? List.of(prepare(flag, "")) : List.copyOf(directories);
    }

    /** Returns the directories in a comma-separated list without accessing them. */
    List<Path> paths(String flag, String list) throws StartException {
        List<Path> directories = new ArrayList<>();
        for (String item : CommaList.split(list)) directories.add(expand("-" + flag, item));
        return directories;
    }

    /** Ensures that a directory exists and is writable. An empty path selects the temporary directory. */
    Path prepare(String flag, String text) throws StartException {
        return prepareSetting("-" + flag, text);
    }

    /**
     * Like {@link #prepare}, but also accepts configuration keys.
     *
     * @param setting the name to use in messages: a flag including its hyphen, or a configuration key
     */
    Path prepareSetting(String setting, String text) throws StartException {
        return prepare(setting, text, true);
    }

    /** Like {@link #prepare}, for a directory that the user did not choose, and that is expected to be new. */
    void prepareDefault(String flag, String text) throws StartException {
        prepare("-" + flag, text, false);
    }

    private Path prepare(String setting, String text, boolean warnsIfNew) throws StartException {
        if (text.isEmpty()) {
            LOG.warn(
                    "{} is not set, so data is stored in {}, which many systems clear at boot;"
                            + " specify a directory to keep it",
                    setting,
                    context.temporaryDirectory());
        }
        Path directory = text.isEmpty() ? context.temporaryDirectory() : expand(setting, text);
        Disk disk = context.disk().get();
        // A running MinIO would serve Kelp's directories as buckets, and Kelp would write into buckets of their names.
        if (disk.exists(directory.resolve(".minio.sys"))) {
            throw new StartException("directory " + directory + " for " + setting
                    + " holds MinIO's data, which Kelp cannot read; choose an empty directory, and copy the buckets"
                    + " with weed migrate (docs/moving-from-minio.md)");
        }
        boolean isNew = !disk.exists(directory);
        try {
            disk.createDirectories(directory);
        } catch (IOException e) {
            throw new StartException(
                    "failed to create directory " + directory + " for " + setting + ": " + reason(e)
                            + "; choose another one, or create it with write permission for this user",
                    e);
        }
        if (isNew && warnsIfNew) {
            LOG.warn(
                    "created {} for {}, because it did not exist; if it should hold data already, stop the server and"
                            + " mount its disk",
                    directory,
                    setting);
        }
        if (!disk.isDirectory(directory)) {
            throw new StartException(
                    setting + " must be a directory, but " + directory + " is a file; choose another path");
        }
        if (!disk.isWritable(directory)) {
            throw new StartException("directory " + directory + " for " + setting
                    + " is not writable; grant this user write permission, or choose another directory");
        }
        return directory;
    }

    private Path expand(String setting, String text) throws StartException {
        if (!text.startsWith("~")) return Path.of(text);
        int slash = text.indexOf('/');
        String user = text.substring(1, slash < 0 ? text.length() : slash);
        Path home = user.isEmpty() ? ownHome(setting) : homeOf(setting, user);
        return slash < 0 ? home : home.resolve(text.substring(slash + 1));
    }

    private Path ownHome(String setting) throws StartException {
        return context.home()
                .orElseThrow(() -> new StartException(
                        setting + " starts with ~, but this user has no home directory; use the full path"));
    }

    private Path homeOf(String setting, String user) throws StartException {
        try {
            String accounts = context.files().read(PASSWORD_FILE).orElse("");
            for (String line : accounts.split("\n")) {
                String[] columns = line.split(":");
                if (columns.length > HOME_COLUMN && columns[0].equals(user)) return Path.of(columns[HOME_COLUMN]);
            }
        } catch (IOException e) {
            throw new StartException("failed to resolve ~" + user + " in " + setting + ": " + reason(e), e);
        }
        throw new StartException(setting + " refers to the home directory of unknown user " + user);
    }

    /** Returns a readable reason for an error; file system exception messages often contain only the path. */
    private static String reason(IOException failed) {
        return switch (failed) {
            case NoSuchFileException _ -> "a parent directory is missing";
            case AccessDeniedException _ -> "permission denied";
            case FileAlreadyExistsException _ -> "a file with that name exists";
            default -> failed.getMessage() == null ? failed.getClass().getSimpleName() : failed.getMessage();
        };
    }
}
