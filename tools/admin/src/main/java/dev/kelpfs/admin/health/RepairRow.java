package dev.kelpfs.admin.health;

import dev.kelpfs.admin.ProgressState;
import dev.kelpfs.wire.kelp.VolumeRepair;
import java.time.Duration;
import java.time.Instant;

/**
 * One of the leader's volume repairs, for text and JSON output.
 *
 * @param state {@code running}, {@code waiting}, {@code postponed}, {@code done}, {@code failed} or {@code cancelled}
 * @param first whether an administrator has prioritized the repair
 * @param text the problem and the action being taken, or its outcome
 * @param from source server of the copy, with {@code to} as the target; empty unless the repair involves exactly one
 *     copy
 * @param bytes total bytes to copy, of which {@code copied} are done; 0 if unknown
 * @param bytesPerSecond average rate since the start; this and {@code secondsLeft} are 0 if unknown
 * @param time the completion time, or the time until which the repair is postponed; otherwise empty
 */
public record RepairRow(
        String state,
        long volume,
        boolean first,
        String text,
        String from,
        String to,
        long bytes,
        long copied,
        long bytesPerSecond,
        long secondsLeft,
        String time) {
    private static final long MILLIS_PER_SECOND = 1000;

    public static RepairRow of(VolumeRepair repair) {
        String state = switch (repair.getState()) {
            case REPAIR_RUNNING -> "running";
            case REPAIR_WAITING -> "waiting";
            case REPAIR_POSTPONED -> "postponed";
            case REPAIR_DONE -> "done";
            case REPAIR_FAILED -> "failed";
            case REPAIR_CANCELLED -> "cancelled";
            case REPAIR_UNKNOWN, UNRECOGNIZED -> "unknown";
        };
        long speed = repair.getMillis() == 0 ? 0 : repair.getCopiedBytes() * MILLIS_PER_SECOND / repair.getMillis();
        boolean isRunning = state.equals("running");
        return new RepairRow(
                state,
                Integer.toUnsignedLong(repair.getVolumeId()),
                repair.getFirst(),
                repair.getText(),
                repair.getSource(),
                repair.getTarget(),
                repair.getBytes(),
                repair.getCopiedBytes(),
                isRunning ? speed : 0,
                isRunning ? progress(repair).secondsLeft() : 0,
                repair.getEpochSeconds() == 0
                        ? ""
                        : Instant.ofEpochSecond(repair.getEpochSeconds()).toString());
    }

    /** Formats a repair as one line of a list. */
    public static String line(VolumeRepair repair) {
        RepairRow row = of(repair);
        String what = row.state + (row.first ? ", next" : "")
                + (row.time.isEmpty() ? "" : row.state.equals("postponed") ? " until " + row.time : " " + row.time)
                + ": " + row.text;
        return row.state.equals("running") && row.bytes > 0
                ? progress(repair).named(what).text()
                : what;
    }

    private static ProgressState progress(VolumeRepair repair) {
        return new ProgressState(
                "", "", 0, 0, repair.getCopiedBytes(), repair.getBytes(), Duration.ofMillis(repair.getMillis()));
    }
}
