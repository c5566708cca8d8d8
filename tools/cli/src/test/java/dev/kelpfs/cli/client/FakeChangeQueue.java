package dev.kelpfs.cli.client;

import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.sync.follow.ChangeQueue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A fake message queue that records which files existed when each batch of changes was acknowledged. */
final class FakeChangeQueue implements ChangeQueue {
    private final BlockingQueue<List<Change>> groups = new LinkedBlockingQueue<>();
    private final BlockingQueue<List<Boolean>> confirmed = new LinkedBlockingQueue<>();
    private final List<Path> files;

    FakeChangeQueue(List<Path> files) {
        this.files = files;
    }

    void send(List<Change> group) {
        groups.add(group);
    }

    /** Waits for the next acknowledgement and returns whether each file existed at that time. */
    List<Boolean> awaitConfirmed() throws InterruptedException {
        List<Boolean> present = confirmed.poll(2, TimeUnit.MINUTES);
        if (present == null) throw new AssertionError("no changes were acknowledged");
        return present;
    }

    @Override
    public String name() {
        return "test queue";
    }

    @Override
    public List<Change> next() throws IOException {
        try {
            List<Change> group = groups.poll(1, TimeUnit.SECONDS);
            return group == null ? List.of() : group;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    @Override
    public void acknowledge() {
        confirmed.add(files.stream().map(Files::exists).toList());
    }

    @Override
    public void close() {
        groups.clear();
    }
}
