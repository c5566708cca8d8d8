package dev.kelpfs.filesystem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.testkit.Await;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class GatewayCachesTest {
    private static final List<EntryPath> KEYS = List.of(EntryPath.parse("/etc/iam"));

    private final AtomicInteger version = new AtomicInteger();
    private final AtomicInteger cached = new AtomicInteger(-1);

    @Test
    void callersDuringACheckShareTheNextOne() throws Exception {
        AtomicInteger checks = new AtomicInteger();
        Semaphore responses = new Semaphore(0);
        GatewayCaches caches = new GatewayCaches(_ -> List.of("v" + version.get()));
        caches.add(KEYS, () -> {
            int read = version.get();
            checks.incrementAndGet();
            responses.acquireUninterruptibly();
            cached.set(read);
        });
        FutureTask<Integer> first = request(caches);
        Await.until("the first check has read", Await.MAX_TIMEOUT, () -> checks.get() == 1);
        version.set(1);
        List<FutureTask<Integer>> later = new ArrayList<>();
        for (int i = 0; i < 10; i++) later.add(request(caches));
        responses.release(100);
        first.get();
        for (FutureTask<Integer> each : later) assertThat(each.get()).isEqualTo(1);
        caches.refresh();
        assertThat(checks).hasValue(2);
    }

    /** Starts a request, and returns once it is blocked. Its result is the version that it saw. */
    private FutureTask<Integer> request(GatewayCaches caches) throws InterruptedException {
        FutureTask<Integer> task = new FutureTask<>(() -> {
            caches.refresh();
            return cached.get();
        });
        Thread thread = Thread.ofVirtual().start(task);
        Await.until("the request waits", Await.MAX_TIMEOUT, () -> thread.getState() == Thread.State.WAITING);
        return task;
    }

    @Test
    void failsWhileNoFilerResponds() {
        GatewayCaches caches = new GatewayCaches(_ -> {
            throw new FilerException(FilerException.Reason.OUTCOME_UNKNOWN, "no response");
        });
        assertThatExceptionOfType(FilerException.class)
                .isThrownBy(caches::refresh)
                .matches(failure -> failure.reason() == FilerException.Reason.UNREACHABLE);
    }

    @Test
    void failedLoadIsRetriedButInvalidSettingsAreNot() throws IOException {
        AtomicInteger loads = new AtomicInteger();
        GatewayCaches caches = new GatewayCaches(_ -> List.of("v"));
        caches.add(KEYS, () -> {
            if (loads.incrementAndGet() == 1) throw new FilerException(FilerException.Reason.UNREACHABLE, "down");
            throw new IOException("invalid JSON");
        });
        assertThatExceptionOfType(FilerException.class).isThrownBy(caches::refresh);
        caches.refresh();
        caches.refresh();
        assertThat(loads).hasValue(2);
    }
}
