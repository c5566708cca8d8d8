package dev.kelpfs.benchmarks.runner;

import dev.kelpfs.core.Polling;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.process.ManagedProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;

/** An HTTP port and the process behind it. */
public record Endpoint(ManagedProcess process, InetSocketAddress address) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

    /** Waits until the port accepts connections. */
    public Endpoint awaitOpen() throws InterruptedException {
        process.awaitUntil(hostPort() + " is listening", Workspace.STARTUP_TIMEOUT, () -> {
            try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
                return socket.isConnected();
            }
        });
        return this;
    }

    /** Repeats a request until it succeeds. It does not back off, because the time of the success is measured. */
    public void poll(Duration timeout, Run.Step request) throws Exception {
        try {
            new Polling(Ticker.system(), timeout, POLL_INTERVAL)
                    .retry(failure -> failure instanceof IOException && process.isAlive(), () -> Run.seconds(request));
        } catch (IOException e) {
            throw new IOException("the server did not start:\n" + process.log().tail(), e);
        }
    }

    public String hostPort() {
        return HttpFiles.hostPort(address);
    }

    /** Returns the user and system time that the process has used. */
    public double cpuSeconds() throws IOException {
        return process.status().cpuTime().toNanos() / 1e9;
    }

    public long residentBytes() throws IOException {
        return process.status().residentBytes();
    }
}
