package dev.kelpfs.cli.sync;

import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.sync.backup.Backup;
import dev.kelpfs.sync.backup.SinkSettings.FilerSink;
import dev.kelpfs.sync.cluster.ClusterSync.Side;
import dev.kelpfs.sync.cluster.OneWaySync;
import dev.kelpfs.sync.follow.Scope;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Applies the options of {@code filer.backup} and {@code filer.replicate} to {@code [sink.filer]}. */
final class FilerSinks {
    private FilerSinks() {}

    /** As with every sink, credentials are excluded; they would replace those of the target cluster. */
    static OneWaySync of(String name, FilerClient source, FilerClient target, FilerSink sink, Backup.Options options) {
        List<String> excluded = Stream.concat(options.excluded().stream(), Scope.SECRETS.stream())
                .toList();
        return new OneWaySync(
                new Side(name, source, options.directory(), excluded, false, options.from()),
                new Side(
                        sink.address().toString(),
                        target,
                        sink.directory(),
                        List.of(),
                        options.appliesDeletions(),
                        Optional.empty()),
                sink.placement(),
                options.bytesPerSecond());
    }
}
