package dev.kelpfs.cli.server;

import dev.kelpfs.http.HttpRuntime;
import dev.kelpfs.serving.MetricFactory;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Process metrics under the standard Prometheus names: memory, CPU time and open files. Values are read only at scrape
 * time, and those that the system does not provide are omitted.
 */
final class ProcessMetrics {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessMetrics.class);
    private static final Path SELF = Path.of("/proc/self");
    private static final double MILLIS_PER_SECOND = 1e3;
    private static final long KIB = 1024;

    private ProcessMetrics() {}

    static void register(PrometheusRegistry registry, HttpRuntime http) {
        MetricFactory metrics = new MetricFactory(registry, "");
        metrics.gauge(
                "process_start_time_seconds",
                "process start time in seconds since the epoch",
                out -> ProcessHandle.current()
                        .info()
                        .startInstant()
                        .ifPresent(start -> out.call(start.toEpochMilli() / MILLIS_PER_SECOND)));
        CounterWithCallback.builder()
                .name("process_cpu_seconds_total")
                .help("total CPU time of all threads in seconds")
                .callback(out -> ProcessHandle.current()
                        .info()
                        .totalCpuDuration()
                        .map(Duration::toMillis)
                        .ifPresent(millis -> out.call(millis / MILLIS_PER_SECOND)))
                .register(registry);
        metrics.gauge("process_resident_memory_bytes", "resident memory size in bytes", ProcessMetrics::residentMemory);
        metrics.gauge("process_open_fds", "number of open file descriptors", ProcessMetrics::openFiles);
        metrics.gauge(
                "jvm_memory_used_bytes",
                "JVM memory in use",
                out -> {
                    out.call(
                            (double) ManagementFactory.getMemoryMXBean()
                                    .getHeapMemoryUsage()
                                    .getUsed(),
                            "heap");
                    out.call(
                            (double) ManagementFactory.getMemoryMXBean()
                                    .getNonHeapMemoryUsage()
                                    .getUsed(),
                            "nonheap");
                },
                "area");
        metrics.gauge(
                "kelp_http_buffer_bytes",
                "direct memory used for request and response buffers",
                out -> out.call((double) http.bufferBytes()));
    }

    private static void residentMemory(GaugeWithCallback.Callback out) {
        try (Stream<String> lines = Files.lines(SELF.resolve("status"))) {
            lines.filter(line -> line.startsWith("VmRSS:"))
                    .findFirst()
                    .ifPresent(line -> out.call(Long.parseLong(line.replaceAll("\\D", "")) * (double) KIB));
        } catch (IOException e) {
            LOG.debug("memory metrics are not available on this system", e);
        }
    }

    private static void openFiles(GaugeWithCallback.Callback out) {
        try (Stream<Path> files = Files.list(SELF.resolve("fd"))) {
            out.call((double) files.count());
        } catch (IOException e) {
            LOG.debug("open file metrics are not available on this system", e);
        }
    }
}
