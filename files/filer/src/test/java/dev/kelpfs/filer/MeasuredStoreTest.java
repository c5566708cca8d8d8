package dev.kelpfs.filer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.MemoryStore;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MeasuredStoreTest {
    @Test
    void countsOperationsByType() throws Exception {
        PrometheusRegistry registry = new PrometheusRegistry();
        try (EntryStore store = new MeasuredStore(new MemoryStore(), "memory", registry, Ticker.system())) {
            store.find(EntryPath.of("/", "a"));
            store.find(EntryPath.of("/", "b"));
            store.sync();
        }

        assertThat(registry.scrape().stream()
                        .filter(CounterSnapshot.class::isInstance)
                        .flatMap(metric -> ((CounterSnapshot) metric).getDataPoints().stream())
                        .map(point -> point.getLabels().get("type") + "=" + (long) point.getValue()))
                .containsExactlyInAnyOrder("find=2", "list=0", "update=0", "sync=1");
    }

    /** An inherited default method would hide the implementation of the measured store. */
    @Test
    void passesOnEveryMethod() {
        assertThat(Stream.of(MeasuredStore.class.getMethods()).filter(Method::isDefault))
                .isEmpty();
    }
}
