package dev.kelpfs.volume.tier;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.config.TierBackend;
import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.remote.RemoteStorages;
import dev.kelpfs.volume.location.MasterLookups;
import dev.kelpfs.wire.master.GetMasterConfigurationRequest;
import dev.kelpfs.wire.master.StorageBackend;
import dev.kelpfs.wire.remote.RemoteConf;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The clients for the tier backends. A backend is defined by this server's configuration or else by the masters, which
 * are queried when it is first needed and again after it has failed, so a change needs no restart. Thread-safe.
 */
final class TierBackends implements AutoCloseable {
    /** An open backend. */
    record Bucket(TierBackend definition, RemoteStorage storage) {
        String name() {
            return definition.property("bucket");
        }
    }

    private final List<TierBackend> own;
    private final MasterLookups masters;
    private final Map<String, Bucket> current = new ConcurrentHashMap<>();

    /** Every client that was opened. One for an outdated definition stays open, because reads may be using it. */
    @GuardedBy("this")
    private final List<Bucket> opened = new ArrayList<>();

    TierBackends(List<TierBackend> own, MasterLookups masters) {
        this.own = own;
        this.masters = masters;
    }

    /**
     * Returns a backend; may block.
     *
     * @throws IOException if it is not configured
     */
    Bucket get(String name) throws IOException {
        Bucket known = current.get(name);
        return known != null ? known : refresh(name);
    }

    /** Like {@link #get}, but looks for a new definition first. */
    Bucket refresh(String name) throws IOException {
        Map<String, TierBackend> defined = new TreeMap<>();
        own.forEach(backend -> defined.put(backend.name(), backend));
        if (!defined.containsKey(name)) {
            Optional<List<StorageBackend>> received = masters.ask(
                    stub -> Optional.of(stub.getMasterConfiguration(GetMasterConfigurationRequest.getDefaultInstance())
                            .getStorageBackendsList()),
                    _ -> Optional.empty());
            Bucket known = current.get(name);
            if (received.isEmpty() && known != null) return known;
            for (StorageBackend each : received.orElseThrow(
                    () -> new IOException("no master is available to define tier backend " + name))) {
                TierBackend backend = new TierBackend(each.getType(), each.getId(), each.getPropertiesMap());
                defined.putIfAbsent(backend.name(), backend);
            }
        }
        TierBackend definition = defined.get(name);
        if (definition == null || !definition.type().equals("s3")) {
            throw new IOException("tier backend " + name + " is not configured (available: " + defined.keySet()
                    + "); enable it under storage.backend.s3 in master.toml and restart the masters");
        }
        return open(definition);
    }

    private synchronized Bucket open(TierBackend definition) throws IOException {
        Bucket bucket = opened.stream()
                .filter(each -> each.definition.equals(definition))
                .findFirst()
                .orElse(null);
        if (bucket == null) {
            RemoteConf settings = RemoteConf.newBuilder()
                    .setType("s3")
                    .setName(definition.name())
                    .setS3AccessKey(definition.property("aws_access_key_id"))
                    .setS3SecretKey(definition.property("aws_secret_access_key"))
                    .setS3Region(definition.property("region"))
                    .setS3Endpoint(definition.property("endpoint"))
                    .setS3StorageClass(definition.property("storage_class"))
                    .setS3ForcePathStyle(
                            !definition.property("force_path_style").equals("false"))
                    .build();
            bucket = new Bucket(definition, RemoteStorages.open(settings, EndpointPolicy.CONFIGURED));
            opened.add(bucket);
        }
        current.put(definition.name(), bucket);
        return bucket;
    }

    @Override
    public synchronized void close() {
        opened.forEach(bucket -> bucket.storage.close());
    }
}
