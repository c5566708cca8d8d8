package dev.kelpfs.benchmarks.failover;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;

/** Looks up one volume on a master in a loop and counts the results. Read the counts after {@link #stop}. */
final class Lookups {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration INTERVAL = Duration.ofMillis(5);

    private final TextClient client;
    private final String url;
    private final String expected;
    private final Thread thread;
    private volatile boolean stopped;
    private long sent;
    private long failed;

    private Lookups(TextClient client, String master, String volume, String expected) {
        this.client = client;
        this.expected = expected;
        this.url = master + "/dir/lookup?volumeId=" + volume;
        this.thread = new Thread(this::run, "lookups");
    }

    /**
     * Starts the loop.
     *
     * @param expected text that a correct response contains
     */
    static Lookups start(TextClient client, String master, String volume, String expected) {
        Lookups lookups = new Lookups(client, master, volume, expected);
        lookups.thread.setDaemon(true);
        lookups.thread.start();
        return lookups;
    }

    private void run() {
        try {
            while (!stopped) {
                sent++;
                if (!found()) failed++;
                Thread.sleep(INTERVAL.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean found() throws InterruptedException {
        try {
            HttpResponse<String> response = client.get(url, TIMEOUT);
            boolean found = response.statusCode() == 200 && response.body().contains(expected);
            if (!found)
                System.out.println("lookup " + url + " returned " + response.statusCode() + " " + response.body());
            return found;
        } catch (IOException failure) {
            System.out.println("lookup " + url + " failed: " + failure);
            return false;
        }
    }

    /** Returns the number of lookups sent. */
    long sent() {
        return sent;
    }

    /** Returns the number of failed lookups. */
    long failed() {
        return failed;
    }

    /** Stops the loop and waits for the last response. */
    void stop() throws InterruptedException {
        stopped = true;
        thread.join();
    }
}
