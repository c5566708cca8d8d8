package dev.kelpfs.volume.copy;

import dev.kelpfs.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Incrementally syncs a file and reads it back while it is still being written. Verifying only after the last byte
 * would double the duration of a copy. Confined to the thread that writes the file.
 */
final class WrittenFileCheck implements AutoCloseable {
    /** Minimum number of bytes per verification step. Smaller steps would sync too often. */
    private static final long STEP_BYTES = 32 << 20;

    private static final int PIECE_BYTES = 1 << 20;

    private final DiskFile file;
    private final BooleanSupplier cancelled;
    private final FileChecksum sum = new FileChecksum();
    /**
     * The most recently started verification step, or null if none has started. Only one step runs at a time, so steps
     * need no locking.
     */
    private @Nullable FutureTask<@Nullable Void> step;

    private long checked;

    /**
     * Creates the check.
     *
     * @param cancelled polled during the work; true aborts it with a
     *     {@link dev.kelpfs.storage.throttle.WorkCancelledException}
     */
    WrittenFileCheck(DiskFile file, BooleanSupplier cancelled) {
        this.file = file;
        this.cancelled = cancelled;
    }

    /**
     * Reports that the file has been written up to {@code end}. Never blocks.
     *
     * @throws IOException if an earlier part could not be synced or read
     */
    void written(long end) throws IOException {
        if (step != null && !step.isDone()) return;
        await();
        if (end - checked < STEP_BYTES) return;
        step = new FutureTask<>(() -> {
            check(end);
            return null;
        });
        Thread.ofPlatform().name("kelp-copy-check").daemon().start(step);
    }

    /**
     * Waits until the whole file has been synced and read back.
     *
     * @return its CRC-32C; see {@link FileChecksum}
     */
    String finish(long bytes) throws IOException {
        await();
        check(bytes);
        return sum.text();
    }

    private void await() throws IOException {
        if (step == null) return;
        try {
            step.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException cause) throw cause;
            throw new IllegalStateException("failed to verify a written file", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while verifying a written file", e);
        }
    }

    /**
     * Waits for the verification thread, which exits promptly if the copy was cancelled. The file must stay open until
     * this method returns.
     */
    @Override
    public void close() {
        boolean interrupted = false;
        while (step != null && !step.isDone()) {
            try {
                step.get();
            } catch (InterruptedException e) {
                interrupted = true;
            } catch (ExecutionException e) {
                break;
            }
        }
        if (interrupted) Thread.currentThread().interrupt();
    }

    private void check(long end) throws IOException {
        file.sync();
        ByteBuffer piece = ByteBuffer.allocateDirect(Math.clamp(end - checked, 1, PIECE_BYTES));
        while (checked < end) {
            piece.clear().limit((int) Math.min(piece.capacity(), end - checked));
            if (file.read(piece, checked) <= 0) {
                throw new IOException("newly written file ends at " + checked + ", expected " + end);
            }
            checked += piece.position();
            sum.add(piece.flip());
            FileFetcher.check(cancelled);
        }
    }
}
