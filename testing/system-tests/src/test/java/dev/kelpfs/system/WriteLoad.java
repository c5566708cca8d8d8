package dev.kelpfs.system;

import dev.kelpfs.testkit.Seed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Concurrent clients that continuously write, overwrite and delete files. Errors before {@link #expectFailures()} fail
 * the test; later ones only stop the client, because the server may have been killed.
 */
final class WriteLoad {
    private static final int OVERWRITE_PERCENT = 10;
    private static final int DELETE_PERCENT = 15;

    private final HttpFiles http;
    private final String master;
    private final Ledger ledger;
    private final List<Thread> clients = new ArrayList<>();
    private final AtomicBoolean failuresExpected = new AtomicBoolean();
    private final AtomicLong acknowledged = new AtomicLong();
    private final ConcurrentLinkedQueue<String> errors = new ConcurrentLinkedQueue<>();

    WriteLoad(HttpFiles http, String master, Ledger ledger) {
        this.http = http;
        this.master = master;
        this.ledger = ledger;
    }

    void start(int clientCount, Seed seed) {
        for (int i = 0; i < clientCount; i++) {
            Seed own = seed.derive(i);
            clients.add(Thread.ofVirtual().name("client-" + i).start(() -> work(own)));
        }
    }

    /** Returns the number of acknowledged changes. */
    long acknowledged() {
        return acknowledged.get();
    }

    /** Returns the errors that occurred before {@link #expectFailures()}. */
    List<String> errors() {
        return List.copyOf(errors);
    }

    /**
     * Marks subsequent errors as expected. Must be called before the server is killed; clients stop at their next error
     * or change.
     */
    void expectFailures() {
        failuresExpected.set(true);
    }

    void awaitEnd() throws InterruptedException {
        for (Thread client : clients) client.join();
    }

    private void work(Seed seed) {
        SplittableRandom random = seed.random();
        List<Ledger.Entry> own = new ArrayList<>();
        try {
            while (errors.isEmpty()) step(random, own);
        } catch (IOException e) {
            if (!failuresExpected.get()) errors.add(e.toString());
        } catch (AssertionError e) {
            errors.add(e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void step(SplittableRandom random, List<Ledger.Entry> own) throws IOException, InterruptedException {
        int roll = random.nextInt(100);
        boolean change = roll < OVERWRITE_PERCENT + DELETE_PERCENT && !own.isEmpty();
        if (!change) {
            Optional<HttpFiles.Assignment> place = http.tryAssign(master);
            if (place.isEmpty()) return;
            Ledger.Entry entry = ledger.open(place.get());
            store(entry, random);
            own.add(entry);
            return;
        }
        Ledger.Entry entry = own.get(random.nextInt(own.size()));
        if (roll < OVERWRITE_PERCENT) {
            store(entry, random);
        } else {
            entry.begin(Optional.empty());
            expect(202, http.delete(entry.place().url() + "/" + entry.place().id()));
            entry.acknowledge();
            own.remove(entry);
        }
        acknowledged.incrementAndGet();
    }

    private void store(Ledger.Entry entry, SplittableRandom random) throws IOException, InterruptedException {
        Ledger.Content content = new Ledger.Content(new Seed(random.nextLong()), length(random));
        String url = entry.place().url() + "/" + entry.place().id();
        entry.begin(Optional.of(content));
        byte[] bytes = content.bytes();
        FullResponse response = random.nextBoolean()
                ? http.post(url, "application/octet-stream", bytes)
                : http.postForm(url, "photo.bin", "application/octet-stream", bytes);
        expect(201, response);
        entry.acknowledge();
        acknowledged.incrementAndGet();
    }

    /** Returns a random file size: mostly small, occasionally too large to be written on the event loop. */
    private static int length(SplittableRandom random) {
        int roll = random.nextInt(100);
        if (roll < 70) return random.nextInt(1, 4 << 10);
        if (roll < 97) return random.nextInt(1, 80 << 10);
        return random.nextInt(1, 1 << 20);
    }

    private static void expect(int status, FullResponse response) throws IOException {
        if (response.status() != status) throw new IOException("expected " + status + ", got " + response);
    }
}
