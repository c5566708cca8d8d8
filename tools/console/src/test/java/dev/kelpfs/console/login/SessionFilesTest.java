package dev.kelpfs.console.login;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.admin.ConsoleSession;
import dev.kelpfs.admin.ConsoleSession.Credentials;
import dev.kelpfs.admin.ConsoleSession.Origin;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.ForwardingFileTree;
import dev.kelpfs.fs.Changes;
import dev.kelpfs.fs.Changes.Step;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/** Tests session storage with a filer that is sometimes unavailable. */
class SessionFilesTest {
    private static final Instant START = Instant.parse("2026-12-01T08:00:00Z");
    private static final Instant LATER = START.plusSeconds(600);
    private static final ConsoleSession SESSION = new ConsoleSession(
            "0-1",
            "anna",
            "key",
            START,
            START,
            START.plusSeconds(3600),
            new Origin("10.0.0.1", "Firefox"),
            credentials("first"));

    private final Filer filer = new Filer();
    private final SessionFiles files = new SessionFiles(filer, InstantSource.fixed(START));

    private static Credentials credentials(String renewal) {
        return new Credentials("key", "token", "proof", renewal, LATER);
    }

    /**
     * Regression test: a user who used the console for a minute during the outage was logged out as soon as the filer
     * returned.
     */
    @Test
    void sessionCreatedDuringOutageSurvivesRecovery() throws Exception {
        filer.isDown = true;
        files.add(SESSION);
        files.change(SESSION.id(), session -> session.usedAt(LATER));
        filer.isDown = false;
        Await.until("the filer has the session", Await.MAX_TIMEOUT, () -> {
            assertThat(files.find(SESSION.id())).contains(SESSION.usedAt(LATER));
            return !filer.entries.isEmpty();
        });
        assertThat(files.find(SESSION.id())).contains(SESSION.usedAt(LATER));
    }

    /** A refresh token is single-use, so its replacement must not be lost. */
    @Test
    void staleUpdateDoesNotRevertRenewal() {
        files.add(SESSION);
        new SessionFiles(filer, InstantSource.fixed(START))
                .change(SESSION.id(), session -> session.with(credentials("second")));
        files.change(SESSION.id(), session -> session.usedAt(LATER));
        assertThat(files.find(SESSION.id()))
                .contains(SESSION.with(credentials("second")).usedAt(LATER));
    }

    private static final class Filer extends ForwardingFileTree {
        final Map<EntryPath, Entry> entries = new ConcurrentHashMap<>();
        volatile boolean isDown;

        Filer() {
            super(null);
        }

        @Override
        public Optional<Entry> find(EntryPath path) throws IOException {
            if (isDown) throw new IOException("no filer is available");
            return Optional.ofNullable(entries.get(path));
        }

        @Override
        public <T> T change(Collection<EntryPath> paths, Step<T> step) throws IOException {
            if (isDown) throw new IOException("no filer is available");
            return step.run(new Changes() {
                @Override
                public Optional<Entry> find(EntryPath path) {
                    return Optional.ofNullable(entries.get(path));
                }

                @Override
                public boolean isEmpty(EntryPath directory) {
                    throw new UnsupportedOperationException();
                }

                @Override
                public void put(EntryPath path, Entry entry) {
                    entries.put(path, entry);
                }

                @Override
                public void putUnfinished(EntryPath path, Entry entry) {
                    throw new UnsupportedOperationException();
                }

                @Override
                public void delete(EntryPath path) {
                    entries.remove(path);
                }

                @Override
                public void deleteKeepingData(EntryPath path) {
                    throw new UnsupportedOperationException();
                }
            });
        }
    }
}
