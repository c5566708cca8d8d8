package dev.kelpfs.shell.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.admin.ProgressState;
import dev.kelpfs.core.Ticker;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private final ByteArrayOutputStream terminal = new ByteArrayOutputStream();
    private boolean onTerminal;
    private final Clock clock = new Clock();

    /** Manual clock. The test advances it directly, or allows a set number of sleeps once it has described the work. */
    private static final class Clock implements Ticker {
        private final CountDownLatch started = new CountDownLatch(1);
        private final CountDownLatch asleep = new CountDownLatch(1);
        private volatile long nanos;
        private int sleeps;

        @Override
        public long nanos() {
            return nanos;
        }

        void advance(Duration time) {
            nanos += time.toNanos();
        }

        @Override
        public void sleep(Duration time) throws InterruptedException {
            started.await();
            if (sleeps-- <= 0) {
                asleep.countDown();
                new CountDownLatch(1).await();
            }
            advance(time);
        }
    }

    private ProgressScreen screen() {
        return new ProgressScreen(print(), () -> onTerminal, clock);
    }

    private PrintStream print() {
        return new PrintStream(terminal, true, StandardCharsets.UTF_8);
    }

    /** Returns the output, with {@code <} wherever the terminal line is cleared. */
    private String shown() {
        return terminal.toString(StandardCharsets.UTF_8)
                .replace("\r\u001b[K", "<")
                .replaceAll("\u001b\\[\\?7[lh]", "");
    }

    private void work(int steps, Duration step, boolean asJson) {
        try (Progress progress = screen().start("copying 7", "", asJson).withTotal(0, 4L << 20)) {
            for (int i = 1; i <= steps; i++) {
                clock.advance(step);
                progress.setBytesDone((long) i << 20);
            }
        }
    }

    @Test
    void terminalShowsOneLineAndErasesIt() {
        onTerminal = true;
        work(3, Duration.ofSeconds(1), false);
        assertThat(shown())
                .isEqualTo("<copying 7: 1.0 MiB of 4.0 MiB, 25 %, 1.0 MiB/s, 0:03 left"
                        + "<copying 7: 2.0 MiB of 4.0 MiB, 50 %, 1.0 MiB/s, 0:02 left"
                        + "<copying 7: 3.0 MiB of 4.0 MiB, 75 %, 1.0 MiB/s, 0:01 left<");
    }

    @Test
    void pipeGetsLineEveryTenSeconds() {
        work(4, Duration.ofSeconds(6), false);
        assertThat(shown()).isEqualTo("""
                copying 7: 2.0 MiB of 4.0 MiB, 50 %, 170.7 KiB/s, 0:12 left
                copying 7: 4.0 MiB of 4.0 MiB, 100 %, 170.7 KiB/s
                """);
    }

    @Test
    void emitsJsonEverySecond() {
        work(4, Duration.ofMillis(500), true);
        assertThat(shown()).isEqualTo("""
                {"progress":"copying 7","done":0,"bytes":2097152,"allBytes":4194304,"seconds":1,"secondsLeft":1}
                {"progress":"copying 7","done":0,"bytes":4194304,"allBytes":4194304,"seconds":2}
                """);
    }

    @Test
    void shortWorkIsNotShown() {
        onTerminal = true;
        work(4, Duration.ofMillis(100), false);
        onTerminal = false;
        work(4, Duration.ofSeconds(1), false);
        assertThat(shown()).isEmpty();
    }

    @Test
    void elapsedTimeAdvancesWithoutUpdates() throws InterruptedException {
        onTerminal = true;
        clock.sleeps = 3;
        try (Progress _ = screen().start("encoding", "volumes", false).withTotal(2, 0)) {
            clock.started.countDown();
            clock.asleep.await();
        }
        assertThat(shown())
                .isEqualTo("<encoding: 0 of 2 volumes, 0 %, 0:00 elapsed<encoding: 0 of 2 volumes, 0 %, 0:01"
                        + " elapsed<encoding: 0 of 2 volumes, 0 %, 0:01 elapsed<");
    }

    @Test
    void printsOtherOutputOnSeparateLine() {
        onTerminal = true;
        ProgressScreen screen = screen();
        PrintStream out = new PrintStream(screen.wrap(terminal), true, StandardCharsets.UTF_8);
        out.println("begun");
        try (Progress progress = screen.start("copying", "files", false).withTotal(4, 0)) {
            clock.advance(Duration.ofSeconds(1));
            progress.add(1, 0);
            out.println("one is there");
            clock.advance(Duration.ofSeconds(1));
            progress.add(1, 0);
        }
        out.println("done");
        assertThat(shown())
                .isEqualTo("begun\n<copying: 1 of 4 files, 25 %, 1/s, 0:03 left<one is there\n"
                        + "<copying: 2 of 4 files, 50 %, 1/s, 0:02 left<done\n");
    }

    @Test
    void showsFilesAndBytesAndEstimatesFromBytes() {
        assertThat(new ProgressState("copying", "files", 9, 10, 1 << 30, 4L << 30, Duration.ofHours(1)).text())
                .isEqualTo("copying: 9 of 10 files, 1.0 GiB of 4.0 GiB, 25 %, 291.3 KiB/s, 3:00:00 left");
    }

    @Test
    void showsElapsedTimeWithoutTotal() {
        assertThat(new ProgressState("looking", "files", 500, 0, 0, 0, Duration.ofSeconds(10)).text())
                .isEqualTo("looking: 500 files, 50/s, 0:10 elapsed");
    }
}
