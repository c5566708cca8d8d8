package dev.kelpfs.volume.metrics;

import dev.kelpfs.core.DiskFault;
import dev.kelpfs.storage.DirectoryReport;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.StoreReport;
import dev.kelpfs.storage.VolumeReport;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** Store gauges, computed on every scrape. */
public final class StoreGauges {
    private StoreGauges() {}

    public static void register(VolumeMetrics metrics, Store store, long startEpochSeconds) {
        metrics.gauge("start_time_seconds", "server start time", out -> out.call((double) startEpochSeconds));
        metrics.gauge(
                "max_volumes",
                "maximum number of volumes across all directories",
                out -> out.call(store.report().directories().stream()
                        .mapToInt(DirectoryReport::effectiveMaxVolumes)
                        .sum()));
        metrics.gauge(
                "volumes",
                "mounted volumes",
                out -> byCollection(store.report(), volume -> 1)
                        .forEach((collection, count) -> out.call(count, collection, "volume")),
                "collection",
                "type");
        metrics.gauge(
                "read_only_volumes",
                "read-only volumes",
                out -> byCollection(store.report(), volume -> volume.readOnly() ? 1 : 0)
                        .forEach((collection, count) -> out.call(count, collection, "IsReadOnly")),
                "collection",
                "type");
        metrics.gauge(
                "total_disk_size",
                "total size of volumes in bytes",
                out -> {
                    StoreReport report = store.report();
                    byCollection(report, VolumeReport::datBytes)
                            .forEach((collection, bytes) -> out.call(bytes, collection, "normal"));
                    byCollection(report, VolumeReport::deletedBytes)
                            .forEach((collection, bytes) -> out.call(bytes, collection, "deleted_bytes"));
                },
                "collection",
                "type");
        metrics.gauge(
                "disk_fault",
                "1 for each data directory whose disk is stalled, failed or full",
                out -> store.report()
                        .directories()
                        .forEach(directory -> directory
                                .fault()
                                .ifPresent(fault -> out.call(
                                        1,
                                        directory.path().toString(),
                                        fault.kind().label()))),
                "name",
                "type");
        metrics.gauge(
                "disk_error_status",
                "1 if writes to a data directory fail, otherwise 0",
                out -> store.report()
                        .directories()
                        .forEach(directory -> out.call(
                                directory
                                                .fault()
                                                .filter(fault -> fault.kind() == DiskFault.Kind.FAILED)
                                                .isPresent()
                                        ? 1
                                        : 0,
                                directory.path().toString(),
                                "error")),
                "name",
                "type");
        metrics.gauge(
                "resource",
                "disk space",
                out -> store.report().directories().forEach(directory -> {
                    String name = directory.path().toString();
                    out.call((double) directory.space().totalBytes(), name, "all");
                    out.call((double) directory.space().usedBytes(), name, "used");
                    out.call((double) directory.space().freeBytes(), name, "free");
                    out.call((double) directory.space().freeBytes(), name, "avail");
                }),
                "name",
                "type");
    }

    private static Map<String, Long> byCollection(StoreReport report, ToLongFunction<VolumeReport> value) {
        Map<String, Long> sums = new TreeMap<>();
        for (VolumeReport volume : report.volumes()) {
            sums.merge(volume.collection().text(), value.applyAsLong(volume), Long::sum);
        }
        return sums;
    }
}
