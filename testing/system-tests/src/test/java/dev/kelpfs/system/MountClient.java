package dev.kelpfs.system;

import dev.kelpfs.system.ObjectHistory.Outcome;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Reads, replaces and deletes objects as files of a mounted bucket, and records that in a history. Not thread-safe. */
record MountClient(Path bucket, ObjectHistory history) {
    /** Publishes a file by renaming it, because writing in place takes several steps. */
    void write(String key, String value) throws IOException {
        Path staged = Files.writeString(bucket.resolve("staged-" + value), value);
        ObjectHistory.Request recorded = history.begin(key, "write " + bucket.resolve(key));
        Outcome outcome = Outcome.UNKNOWN;
        try {
            Files.move(staged, bucket.resolve(key), StandardCopyOption.ATOMIC_MOVE);
            outcome = Outcome.APPLIED;
        } finally {
            recorded.wrote(value, _ -> true, outcome);
        }
    }

    void delete(String key) throws IOException {
        ObjectHistory.Request recorded = history.begin(key, "delete " + bucket.resolve(key));
        try {
            // A mount may report a missing file from its cache, so that result proves nothing.
            if (Files.deleteIfExists(bucket.resolve(key)))
                recorded.wrote(ObjectHistory.ABSENT, _ -> true, Outcome.APPLIED);
        } catch (IOException e) {
            recorded.wrote(ObjectHistory.ABSENT, _ -> true, Outcome.UNKNOWN);
            throw e;
        }
    }

    void read(String key) throws IOException {
        ObjectHistory.Request recorded = history.begin(key, "read " + bucket.resolve(key));
        InputStream opened;
        try {
            opened = Files.newInputStream(bucket.resolve(key));
        } catch (NoSuchFileException e) {
            recorded.read(ObjectHistory.ABSENT);
            return;
        }
        try (opened) {
            recorded.read(new String(opened.readAllBytes(), StandardCharsets.UTF_8));
        }
    }
}
