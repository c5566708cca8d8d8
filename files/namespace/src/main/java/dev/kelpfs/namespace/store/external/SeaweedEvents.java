package dev.kelpfs.namespace.store.external;

import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.Row;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Inspects a SeaweedFS filer's event log files, which reveal when it modified the metadata in a shared database.
 * Source: docs/protocol/filer.md, Events.
 */
final class SeaweedEvents {
    private static final String DIRECTORY = "/topics/.system/log";
    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("yyyy-MM-dd", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("HH-mm", Locale.ROOT).withZone(ZoneOffset.UTC);
    /** Suffix that sorts after every event file of a given minute, whose names continue with a dot. */
    private static final String AFTER_MINUTE = "~";

    private static final int MAX_DAYS = 400;

    private SeaweedEvents() {}

    /** Returns whether there are events from any minute after the given time. */
    static boolean existAfter(Instant time, FilerStore database) throws IOException {
        String firstDay = DAY.format(time);
        for (Row day : database.list(DIRECTORY, firstDay, true, MAX_DAYS)) {
            String from = day.name().equals(firstDay) ? MINUTE.format(time) + AFTER_MINUTE : "";
            if (!database.list(DIRECTORY + "/" + day.name(), from, false, 1).isEmpty()) return true;
        }
        return false;
    }
}
