package dev.kelpfs.s3.notification;

import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filesystem.FileTree;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a {@link Delivery} for each configured target, and follows changes to the configuration. */
public final class Deliveries implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Deliveries.class);
    private static final int MAX_TARGETS = 100;

    private final TargetDefinitions definitions;
    private final EventTarget.Factory targets;
    private final String gateway;
    private final Ticker ticker;
    /** Running deliveries by target. Confined to the background thread. */
    private final Map<TargetDefinition, Delivery> running = new HashMap<>();

    private final Semaphore changes = new Semaphore(1);
    private final Thread thread = Thread.ofVirtual().name("kelp-s3-events").unstarted(this::run);

    private Deliveries(FileTree files, EventTarget.Factory targets, String gateway, Ticker ticker) {
        this.definitions = new TargetDefinitions(files);
        this.targets = targets;
        this.gateway = gateway;
        this.ticker = ticker;
    }

    /**
     * Starts delivering events.
     *
     * @param gateway this gateway's name, which must be unique and stable across restarts
     */
    public static Deliveries start(FileTree files, EventTarget.Factory targets, String gateway, Ticker ticker) {
        Deliveries started = new Deliveries(files, targets, gateway, ticker);
        files.watch(TargetDefinitions.DIRECTORY, started.changes::release);
        started.thread.start();
        return started;
    }

    private void run() {
        try {
            while (true) {
                // Poll every minute in case a notification was missed.
                boolean isChanged = changes.tryAcquire(1, TimeUnit.MINUTES);
                if (isChanged) changes.drainPermits();
                try {
                    apply(definitions.all());
                } catch (IOException | RuntimeException e) {
                    LOG.warn("cannot read the event targets; keeping the previous ones: {}", e.getMessage());
                }
            }
        } catch (InterruptedException e) {
            running.values().forEach(Delivery::close);
        }
    }

    private void apply(List<TargetDefinition> all) {
        if (all.size() > MAX_TARGETS) {
            LOG.error("{} event targets are defined; only the first {} receive events", all.size(), MAX_TARGETS);
        }
        List<TargetDefinition> active = all.subList(0, Math.min(all.size(), MAX_TARGETS));
        running.entrySet().removeIf(each -> {
            boolean isRemoved = !active.contains(each.getKey());
            if (isRemoved) each.getValue().close();
            return isRemoved;
        });
        for (TargetDefinition each : active) {
            running.computeIfAbsent(each, added -> new Delivery(added, targets, definitions.files(), gateway, ticker));
        }
    }

    @Override
    public void close() {
        Interrupts.stop(thread);
    }
}
