package dev.kelpfs.disk.faulty;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/** The durable content of one file, plus the changes made on top of it. Guarded by the owning disk's lock. */
final class FileHistory {
    /** Writeback granularity; pages may reach the device in any order. */
    private static final int PAGE_BYTES = 4096;

    private sealed interface Change {
        record Write(long offset, byte[] bytes) implements Change {}

        record Truncate(long size) implements Change {}
    }

    /** The durability state of a change. */
    private enum State {
        /** Not yet synced; the next successful sync makes the change durable. */
        PENDING,
        /**
         * Covered by a failed sync. The kernel has marked the pages clean, so no later sync makes the change durable.
         */
        IN_DOUBT,
        /** Synced, but not yet merged into the durable content because an earlier change is in doubt. */
        DURABLE
    }

    private record Step(Change change, State state) {}

    /** Decides the outcome of one change after a power loss: applied, lost, or partially applied. */
    private interface Outcome {
        byte[] of(byte[] content, Step step);
    }

    private byte[] durable;
    private List<Step> changes = new ArrayList<>();

    FileHistory(byte[] durable) {
        this.durable = durable;
    }

    void wrote(long offset, byte[] bytes) {
        if (bytes.length > 0) changes.add(new Step(new Change.Write(offset, bytes), State.PENDING));
    }

    void truncated(long size) {
        changes.add(new Step(new Change.Truncate(size), State.PENDING));
    }

    void synced() {
        settlePending(State.DURABLE);
        int leading = 0;
        while (leading < changes.size() && changes.get(leading).state() == State.DURABLE) {
            durable = applied(durable, changes.get(leading++).change());
        }
        changes.subList(0, leading).clear();
    }

    void syncFailed() {
        settlePending(State.IN_DOUBT);
    }

    private void settlePending(State state) {
        changes.replaceAll(step -> step.state() == State.PENDING ? new Step(step.change(), state) : step);
    }

    /** Returns the content as seen through the page cache. */
    byte[] current() {
        return replay((content, step) -> applied(content, step.change()));
    }

    /** Like {@link #current}, but with one additional write applied. */
    byte[] currentWith(long offset, byte[] bytes) {
        return bytes.length == 0 ? current() : applied(current(), new Change.Write(offset, bytes));
    }

    /** Returns the content after a power loss. Each non-durable change is kept or lost; a write may also be torn. */
    byte[] after(PowerLossChoices losses) {
        return replay((content, step) -> {
            if (step.state() == State.DURABLE) return applied(content, step.change());
            return switch (step.change()) {
                case Change.Truncate _ -> losses.choose(2) == 0 ? applied(content, step.change()) : content;
                case Change.Write write -> remainder(content, write, losses);
            };
        });
    }

    private static byte[] remainder(byte[] content, Change.Write write, PowerLossChoices losses) {
        int end = (int) write.offset() + write.bytes().length;
        int untornOutcomes = end > content.length ? 3 : 2;
        boolean tearable = write.bytes().length > 1;
        int pages = pages(write);
        int choice = losses.choose(untornOutcomes + (tearable ? 1 : 0) + (pages > 1 ? 1 : 0));
        if (choice == 0) return applied(content, write);
        if (choice == 1) return content;
        // The length is persisted separately from the content, so the file may be extended with zeros.
        if (choice < untornOutcomes) return Arrays.copyOf(content, end);
        if (choice == untornOutcomes) return withBytes(content, write, 0, losses.tear(write.bytes().length));
        return withSomePages(content, write, pages, losses);
    }

    private static int pages(Change.Write write) {
        return (int) ((write.offset() % PAGE_BYTES + write.bytes().length + PAGE_BYTES - 1) / PAGE_BYTES);
    }

    // The kernel writes pages back in any order, and persists the file length independently of them.
    private static byte[] withSomePages(byte[] content, Change.Write write, int pages, PowerLossChoices losses) {
        BitSet kept = losses.pages(pages);
        byte[] result = content;
        for (int page = kept.nextSetBit(0); page >= 0; page = kept.nextSetBit(page + 1)) {
            long start = (long) page * PAGE_BYTES - write.offset() % PAGE_BYTES;
            result = withBytes(
                    result, write, (int) Math.max(0, start), (int) Math.min(write.bytes().length, start + PAGE_BYTES));
        }
        int end = (int) write.offset() + write.bytes().length;
        return result.length < end && losses.choose(2) == 1 ? Arrays.copyOf(result, end) : result;
    }

    private byte[] replay(Outcome outcome) {
        byte[] content = durable;
        for (Step step : changes) content = outcome.of(content, step);
        return content;
    }

    private static byte[] applied(byte[] content, Change change) {
        return switch (change) {
            case Change.Truncate(long size) -> size < content.length ? Arrays.copyOf(content, (int) size) : content;
            case Change.Write write -> withBytes(content, write, 0, write.bytes().length);
        };
    }

    /** Returns the content after applying bytes {@code from} to {@code to} of a write. */
    private static byte[] withBytes(byte[] content, Change.Write write, int from, int to) {
        byte[] result = Arrays.copyOf(content, Math.max(content.length, (int) write.offset() + to));
        System.arraycopy(write.bytes(), from, result, (int) write.offset() + from, to - from);
        return result;
    }
}
