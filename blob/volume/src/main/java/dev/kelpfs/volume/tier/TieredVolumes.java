package dev.kelpfs.volume.tier;

import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.files.TierObject;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.location.MasterLookups;
import dev.kelpfs.wire.kelp.UnreadableVolume;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks after this server's tiered volumes: mounts them when their tier becomes reachable, reports those that are
 * unreadable, and deletes an object once no replica in the cluster refers to it. Thread-safe.
 */
public final class TieredVolumes implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TieredVolumes.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** An object that has failed is retried in one of this many rounds, and in each of the first, while masters connect. */
    private static final int RETRY_ROUNDS = 5;

    /** Maximum number of objects that are checked concurrently for one purpose. Requests to a tier cost money. */
    private static final int MAX_CHECKS = 16;

    private static final int CHECK_TIMEOUT_SECONDS = 3;

    private final Store store;
    private final TierClient client;
    private final ObjectReferences references;
    private final Runnable volumesChanged;
    private final PeriodicTask task;
    private final Set<TierObject> checking = ConcurrentHashMap.newKeySet();
    private final AtomicInteger nextSample = new AtomicInteger();

    /** Confined to the task's thread. */
    private int round;

    public TieredVolumes(
            Store store, TierClient client, MasterLookups masters, Runnable volumesChanged, Ticker ticker) {
        this.store = store;
        this.client = client;
        this.references = new ObjectReferences(masters);
        this.volumesChanged = volumesChanged;
        this.task = new PeriodicTask(
                        "maintenance of tiered volumes",
                        Thread.ofPlatform().name("kelp-tiered-volumes").daemon().factory(),
                        ticker,
                        INTERVAL,
                        this::maintain)
                .withoutInterrupts();
    }

    /** Starts the background work. Call once the masters are known. */
    public void start() {
        task.startImmediately();
    }

    private void maintain() {
        boolean retries = ++round % RETRY_ROUNDS == 0 || round < RETRY_ROUNDS;
        List<Map.Entry<VolumeName, TierObject>> due = client.pending.entrySet().stream()
                .filter(volume -> retries || !client.failures.containsKey(volume.getValue()))
                .toList();
        for (int from = 0; from < due.size() && !task.isClosed(); from += MAX_CHECKS) {
            List<Map.Entry<VolumeName, TierObject>> batch = due.subList(from, Math.min(due.size(), from + MAX_CHECKS));
            check(batch.stream().map(Map.Entry::getValue).toList());
            batch.forEach(volume -> mount(volume.getKey(), volume.getValue()));
        }
        for (TierObject object : List.copyOf(client.abandoned.keySet())) {
            VolumeName volume = client.abandoned.remove(object);
            if (volume != null) release(volume, object);
        }
    }

    private void mount(VolumeName volume, TierObject object) {
        if (client.superblock(volume, object).isEmpty()) return;
        client.pending.remove(volume, object);
        try {
            LOG.info("reached {} of volume {}: {}", object, volume, store.mount(volume.id()));
            volumesChanged.run();
        } catch (IOException e) {
            LOG.error("failed to mount volume {}: {}", volume, e.getMessage());
        }
    }

    /** Checks objects concurrently, and waits a few seconds for them. A check that takes longer counts as failed. */
    private void check(List<TierObject> objects) {
        List<CompletableFuture<Void>> checks = new ArrayList<>();
        for (TierObject object : objects) {
            if (checking.add(object))
                checks.add(CompletableFuture.runAsync(() -> check(object), Thread::startVirtualThread));
        }
        CompletableFuture.allOf(checks.toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, CHECK_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private void check(TierObject object) {
        boolean hadFailed = client.failures.containsKey(object);
        try {
            client.check(object);
        } catch (IOException e) {
            if (!hadFailed) LOG.warn("cannot read {}: {}", object, e.getMessage());
        } finally {
            checking.remove(object);
        }
    }

    /**
     * Returns the tiered volumes that cannot be read; blocks for a few seconds at most. Each call checks a sample of the
     * objects in rotation, and a sample of those whose last request failed.
     */
    public List<UnreadableVolume> unreadable() {
        List<Volume> tiered = store.volumes().stream()
                .filter(volume -> volume.tierObject().isPresent())
                .sorted(Comparator.comparing(Volume::id))
                .toList();
        List<TierObject> objects = new ArrayList<>(
                tiered.stream().flatMap(volume -> volume.tierObject().stream()).toList());
        Collections.rotate(objects, -nextSample.getAndAdd(MAX_CHECKS));
        List<TierObject> sample = new ArrayList<>(objects.subList(0, Math.min(MAX_CHECKS, objects.size())));
        objects.stream().filter(client.failures::containsKey).limit(MAX_CHECKS).forEach(sample::add);
        check(sample);
        List<UnreadableVolume> unreadable = new ArrayList<>();
        for (Volume volume : tiered) {
            TierObject object = volume.tierObject().orElseThrow();
            String failure = client.failures.get(object);
            if (failure == null && checking.contains(object)) failure = object + " does not respond";
            if (failure != null) unreadable.add(unreadable(volume.files().name(), failure));
        }
        client.pending.forEach((volume, object) ->
                unreadable.add(unreadable(volume, client.failures.getOrDefault(object, "waiting for " + object))));
        return unreadable;
    }

    private static UnreadableVolume unreadable(VolumeName volume, String reason) {
        return UnreadableVolume.newBuilder()
                .setVolumeId(volume.id().bits())
                .setReason(reason)
                .setTiered(true)
                .build();
    }

    /**
     * Deletes the object of a replica that was deleted, downloaded or replaced, unless another replica needs it or may
     * need it; may block. An object that has to be kept because of an error is logged.
     */
    public void release(Volume former) {
        former.tierObject().ifPresent(object -> release(former.files().name(), object));
    }

    private void release(VolumeName volume, TierObject object) {
        if (store.volume(volume.id()).flatMap(Volume::tierObject).equals(Optional.of(object))) return;
        client.forget(object);
        try {
            if (references.isReferenced(volume, object)) return;
            client.delete(object);
            LOG.info("deleted {}, which no replica of volume {} refers to", object, volume);
        } catch (IOException e) {
            LOG.warn("kept {} of volume {}, which may be unused: {}", object, volume, e.getMessage());
        }
    }

    /** Returns the client for the objects. */
    public TierClient client() {
        return client;
    }

    @Override
    public void close() {
        task.close();
    }
}
