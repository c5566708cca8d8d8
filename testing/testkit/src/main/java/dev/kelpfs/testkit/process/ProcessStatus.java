package dev.kelpfs.testkit.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A process's resource usage, read from {@code /proc}.
 *
 * @param residentBytes current resident memory (VmRSS)
 * @param peakResidentBytes peak resident memory (VmHWM)
 * @param cpuTime total user and system time of all threads
 */
public record ProcessStatus(long residentBytes, long peakResidentBytes, Duration cpuTime) {
    /** Linux reports CPU time in hundredths of a second. */
    private static final long MILLIS_PER_TICK = 10;

    private static final int USER_TIME_FIELD = 11;
    private static final int SYSTEM_TIME_FIELD = 12;

    /**
     * Reads the status of a process.
     *
     * @throws IOException if the process has exited
     */
    public static ProcessStatus read(long pid) throws IOException {
        Path directory = Path.of("/proc", Long.toString(pid));
        long resident = -1;
        long peak = -1;
        for (String line : Files.readAllLines(directory.resolve("status"))) {
            if (line.startsWith("VmRSS:")) resident = kibibytes(line) * 1024;
            if (line.startsWith("VmHWM:")) peak = kibibytes(line) * 1024;
        }
        if (resident < 0 || peak < 0)
            throw new IOException("process " + pid + " has exited: no memory statistics in " + directory);
        String stat = Files.readString(directory.resolve("stat"));
        // The parenthesized process name may contain spaces, so count fields from its closing parenthesis.
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        long ticks = Long.parseLong(fields[USER_TIME_FIELD]) + Long.parseLong(fields[SYSTEM_TIME_FIELD]);
        return new ProcessStatus(resident, peak, Duration.ofMillis(ticks * MILLIS_PER_TICK));
    }

    private static long kibibytes(String line) {
        String[] words = line.trim().split("\\s+");
        return Long.parseLong(words[1]);
    }
}
