package dev.kelpfs.sync.follow;

import dev.kelpfs.entry.EntryPath;
import java.time.Duration;

/** Location of follower status reports: files on the source filer, used for monitoring and control. */
public final class ReportFiles {
    /** Directory with one JSON status file per follower. It is never replicated or backed up. */
    public static final EntryPath DIRECTORY = EntryPath.parse("/topics/.system/kelp/copies");
    /** Interval between status reports. */
    public static final Duration PERIOD = Duration.ofSeconds(10);
    /** File name suffix of reports. */
    public static final String SUFFIX = ".json";

    private ReportFiles() {}

    /**
     * Returns a report's file name, which is stable across restarts.
     *
     * @param target the follower's target label
     * @param directory the followed directory
     */
    public static String name(String target, String directory) {
        return (target + " " + directory).replaceAll("[^A-Za-z0-9._-]+", "_") + SUFFIX;
    }
}
