package dev.kelpfs.benchmarks.failover;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;

/** Looks up one volume on a master in a loop and counts the results. Read the counts after {@link #stop}. */
final class Lookups {
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(5);

    private final TextClient asking;
    private final String question;
    private final String expected;
    private final Thread thread;
    private volatile boolean ended;
    private long asked;
    private long failed;

    private Lookups(TextClient asking, String master, String volume, String expected) {
        this.asking = asking;
        this.expected = expected;
        this.question = master + "/dir/lookup?volumeId=" + volume;
        this.thread = new Thread(this::run, "lookups");
    }

    /**
     * Starts the loop.
     *
     * @param expected text that a correct response contains
     */
    static Lookups start(TextClient asking, String master, String volume, String expected) {
        Lookups lookups = new Lookups(asking, master, volume, expected);
        lookups.thread.setDaemon(true);
        lookups.thread.start();
        return lookups;
    }

    private void run() {
        try {
            while (!ended) {
                asked++;
                if (!found()) failed++;
                Thread.sleep(PAUSE.toMillis());
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean found() throws InterruptedException {
        try {
            HttpResponse<String> answer = asking.ask(question, LIMIT);
            boolean found = answer.statusCode() == 200 && answer.body().contains(expected);
            if (!found) System.out.println("lookup " + question + " returned " + answer.statusCode() + " " + answer.body());
            return found;
        } catch (IOException away) {
            System.out.println("lookup " + question + " failed: " + away);
            return false;
        }
    }

    /** Returns the number of lookups sent. */
    long asked() {
        return asked;
    }

    /** Returns the number of failed lookups. */
    long failed() {
        return failed;
    }

    /** Stops the loop and waits for the last response. */
    void end() throws InterruptedException {
        ended = true;
        thread.join();
    }
}
