package dev.kelpfs.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.faulty.Fault;
import dev.kelpfs.disk.faulty.FaultPlan;
import dev.kelpfs.disk.faulty.FaultPlan.DiskCall;
import dev.kelpfs.disk.faulty.FaultyDisk;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.scrub.Scrub;
import dev.kelpfs.storage.scrub.ScrubDepth;
import dev.kelpfs.storage.scrub.ScrubResult;
import dev.kelpfs.storage.vacuum.CommitResult;
import dev.kelpfs.storage.vacuum.CompactOptions;
import dev.kelpfs.storage.vacuum.CompactResult;
import dev.kelpfs.storage.vacuum.Vacuum;
import dev.kelpfs.storage.volume.CrashScript.Step;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Runs a script on a disk with planned faults until it finishes or the process dies, and tracks which contents are
 * allowed on the disk afterwards.
 */
final class CrashRun {
    private static final Vacuum VACUUM = new Vacuum(() -> 0, _ -> {});
    private static final Scrub SCRUB = new Scrub(() -> 0, _ -> {});

    /** The successive contents of one key; an empty value means that the key was absent. */
    private static final class KeyHistory {
        final List<Optional<byte[]>> versions = new ArrayList<>();
        int acknowledged;
        int durable;

        KeyHistory(long key) {
            versions.add(
                    key > CrashScript.INITIAL_KEYS ? Optional.empty() : Optional.of(CrashScript.initialContent(key)));
        }
    }

    final CrashScript script;
    final FaultyDisk disk;
    /** The disk calls, in order. */
    final List<DiskCall> calls = new ArrayList<>();

    private final Map<Long, KeyHistory> histories = new TreeMap<>();
    private boolean syncsIgnored;
    private Volume volume;

    private CrashRun(CrashScript script, FaultPlan plan) throws IOException {
        this.script = script;
        for (long key = 1; key <= CrashScript.KEYS; key++) histories.put(key, new KeyHistory(key));
        disk = new FaultyDisk(script.disk(), call -> {
            if (call.number() > 0) calls.add(call);
            Fault fault = plan.decide(call);
            syncsIgnored |= fault instanceof Fault.Lie;
            return fault;
        });
        try {
            volume = Volumes.open(disk, script.files());
            for (Step step : script.steps()) execute(step);
        } catch (IOException e) {
            if (!disk.hasCrashed()) throw e;
        }
    }

    static CrashRun of(CrashScript script, FaultPlan plan) throws IOException {
        return new CrashRun(script, plan);
    }

    private void execute(Step step) throws IOException {
        switch (step) {
            case Step.Store(long key, byte[] data, boolean raw, Durability durability) ->
                store(key, data, raw, durability);
            case Step.Delete(long key, Durability durability) -> delete(key, durability);
            case Step.Vacuum(List<Step> changes) -> {
                assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT, _ -> {}))
                        .isInstanceOf(CompactResult.Compacted.class);
                for (Step change : changes) execute(change);
                assertThat(VACUUM.commit(volume)).isInstanceOf(CommitResult.Committed.class);
                synced();
            }
            case Step.Reopen(boolean synced) -> {
                volume.unmount(synced);
                if (synced) synced();
                volume = Volumes.open(disk, script.files());
            }
            case Step.LoseIndex() -> {
                volume.unmount(true);
                synced();
                disk.delete(script.files().idx());
                volume = Volumes.open(disk, script.files());
            }
        }
    }

    private void store(long key, byte[] data, boolean raw, Durability durability) throws IOException {
        KeyHistory history = histories.get(key);
        history.versions.add(Optional.of(data));
        NeedleDraft draft = Volumes.draft(key, 1, data);
        assertThat(
                        raw
                                ? volume.append(Volumes.key(key), Volumes.raw(script.version(), draft), durability)
                                : volume.append(draft, durability))
                .isInstanceOfAny(AppendResult.Stored.class, AppendResult.Unchanged.class);
        acknowledged(history, durability);
    }

    private void delete(long key, Durability durability) throws IOException {
        KeyHistory history = histories.get(key);
        if (history.versions.getLast().isPresent()) history.versions.add(Optional.empty());
        assertThat(volume.delete(Volumes.key(key), Optional.empty(), durability))
                .isInstanceOfAny(DeleteResult.Deleted.class, DeleteResult.NotFound.class);
        acknowledged(history, durability);
    }

    private void acknowledged(KeyHistory history, Durability durability) {
        history.acknowledged = history.versions.size() - 1;
        if (durability == Durability.POWER_LOSS) synced();
    }

    private void synced() {
        histories.values().forEach(each -> each.durable = each.acknowledged);
    }

    /** Opens the files after a process crash: everything acknowledged must exist, and nothing else. */
    void checkProcessDeath(Disk left, String description) throws IOException {
        Volume opened = Volumes.open(left, script.files());
        assertThat(opened.readOnly().reasons()).as(description).isEmpty();
        check(opened, description, false);
        assertThat(Volumes.put(opened, 99, 1, new byte[] {1})).as(description).isInstanceOf(AppendResult.Stored.class);
        opened.unmount(true);
        opened = Volumes.open(left, script.files());
        check(opened, description + ", reopened", false);
        assertThat(Volumes.get(opened, 99)).as(description).hasValue(new byte[] {1});
        ScrubResult.Scrubbed scrubbed = (ScrubResult.Scrubbed) SCRUB.run(opened, ScrubDepth.RECORDS, 0, () -> false);
        assertThat(scrubbed.details()).as(description).isEmpty();
        opened.unmount(false);
    }

    /**
     * Opens the files after a power loss: everything covered by a completed sync must exist, and nothing that was never
     * written.
     */
    void checkPowerLoss(Disk left, String description) throws IOException {
        Volume opened = Volumes.open(left, script.files());
        check(opened, description, true);
        boolean writable = opened.readOnly().isWritable();
        if (writable) {
            assertThat(Volumes.put(opened, 99, 1, new byte[] {1}))
                    .as(description)
                    .isInstanceOf(AppendResult.Stored.class);
        }
        opened.unmount(false);
        opened = Volumes.open(left, script.files());
        check(opened, description + ", reopened", true);
        if (writable) assertThat(Volumes.get(opened, 99)).as(description).hasValue(new byte[] {1});
        opened.unmount(false);
        List<String> names = new ArrayList<>(left.list(Volumes.DATA));
        names.addAll(left.list(script.files().indexDirectory()));
        assertThat(names).as(description).noneMatch(name -> name.contains(".cp"));
    }

    private void check(Volume opened, String description, boolean powerLoss) throws IOException {
        for (var each : histories.entrySet()) {
            KeyHistory history = each.getValue();
            int oldestAllowed = syncsIgnored ? 0 : powerLoss ? history.durable : history.acknowledged;
            List<Optional<byte[]>> allowed =
                    new ArrayList<>(history.versions.subList(oldestAllowed, history.versions.size()));
            // In that case older content can be lost too: a vacuum may have replaced it with files that never reached
            // the device.
            if (syncsIgnored) allowed.add(Optional.empty());
            Optional<byte[]> found;
            try {
                found = Volumes.get(opened, each.getKey());
            } catch (IOException e) {
                // Allowed for unsynced data: the corruption is reported, and wrong bytes are never returned.
                assertThat(powerLoss && allowed.size() > 1)
                        .as("%s: key %d: %s", description, each.getKey(), e)
                        .isTrue();
                continue;
            }
            boolean valid = allowed.stream()
                    .anyMatch(version -> version.isPresent() == found.isPresent()
                            && (version.isEmpty() || Arrays.equals(version.get(), found.get())));
            // Check first, because building the message dominates the run time.
            if (!valid)
                throw new AssertionError(description + ": key " + each.getKey() + " is " + found.map(Arrays::toString));
        }
    }
}
