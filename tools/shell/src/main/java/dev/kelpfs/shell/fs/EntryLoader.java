package dev.kelpfs.shell.fs;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.admin.files.MetadataFile;
import dev.kelpfs.admin.files.RecoveryClient;
import dev.kelpfs.entry.SecretDirectories;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/**
 * Loads the entries from a metadata dump file. Files are created concurrently; directories are created sequentially, so
 * that each directory exists before its contents. Single-use.
 */
final class EntryLoader {
    private static final int MAX_SHOWN = 10;

    private final CommandRun run;
    private final FilerClient filer;
    private final int concurrency;
    private final Semaphore permits;
    private final FileVerification data;
    private final boolean checksData;
    /** Guarded by {@code this}, as are all fields below. */
    private final List<String> failures = new ArrayList<>();

    private long failed;
    private final List<String> lost = new ArrayList<>();
    private long withoutData;
    private long directories;
    private long files;

    @GuardedBy("this")
    private Optional<FilerException> unreachable = Optional.empty();

    /**
     * Creates a loader.
     *
     * @param concurrency number of files to create concurrently
     */
    EntryLoader(CommandRun run, int concurrency) throws CommandException, ServerCallException {
        this.run = run;
        this.filer = run.filer();
        this.concurrency = concurrency;
        this.permits = new Semaphore(concurrency);
        this.data = new FileVerification(filer, new ChunkCheck(run.admin()));
        this.checksData = run.flags().isOn("check");
    }

    /**
     * Loads a metadata dump file.
     *
     * @param prefix load only entries whose directory starts with this prefix
     * @throws CommandException if some entries were rejected; the rest are still created
     * @throws IOException if the file cannot be read or the filer is unreachable
     */
    void load(Path file, String prefix) throws CommandException, IOException {
        try (ReferencedChunks used = usedData();
                Progress progress = run.progress("creating", "entries");
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            MetadataFile.read(file, progress, record -> {
                if (!record.getDir().startsWith(prefix)) return;
                Entry entry = record.getEntry().toBuilder()
                        .setName(record.getEntry().getName().replace('/', 'x'))
                        .build();
                if (EntryWalk.join(record.getDir(), entry.getName()).equals(SecretDirectories.KEY_SETTINGS)) return;
                int permitCount = entry.getIsDirectory() ? concurrency : 1;
                permits.acquireUninterruptibly(permitCount);
                threads.execute(() -> {
                    try {
                        create(record.getDir(), entry, used);
                        progress.add(1, 0);
                    } finally {
                        permits.release(permitCount);
                    }
                });
                throwIfUnreachable();
            });
        }
        throwIfUnreachable();
        run.out().println("total " + directories + " directories, " + files + " files");
        if (!prefix.isEmpty() && directories + files + failed == 0) {
            throw new CommandException("the file contains no entries in directories starting with " + prefix);
        }
        if (withoutData > 0) {
            run.err()
                    .println("metadata was loaded for " + withoutData
                            + " files whose data is missing from the volume servers: " + String.join("; ", lost)
                            + (withoutData > lost.size() ? "; and more" : ""));
            if (failed == 0) throw new CommandException(withoutData + " files are unreadable");
        }
        if (failed > 0) {
            throw new CommandException("failed to create " + failed + " entries: " + String.join("; ", failures)
                    + (failed > failures.size() ? "; and more" : ""));
        }
    }

    private ReferencedChunks usedData() throws IOException {
        try (Progress progress = run.progress("reading metadata", "entries")) {
            return new ReferencedChunks(
                    filer, RecoveryClient.of(run.admin()), run.admin().random(), progress);
        }
    }

    private void create(String directory, Entry entry, ReferencedChunks used) {
        try {
            if (used.isHeld(entry)) {
                failed(EntryWalk.join(directory, entry.getName())
                        + " was deleted or overwritten since it was saved; use fs.undelete or fs.restore");
            } else if (used.isUsedByAnotherFile(directory, entry)) {
                failed(EntryWalk.join(directory, entry.getName())
                        + " has been moved since it was saved; its data now belongs to another file");
            } else if (createOrReplace(directory, entry)) {
                created(directory, entry);
                Optional<String> problem = checksData ? data.problem(entry) : Optional.empty();
                if (problem.isPresent()) lost(EntryWalk.join(directory, entry.getName()) + " (" + problem.get() + ")");
            } else {
                failed(EntryWalk.join(directory, entry.getName())
                        + " has been modified since it was saved and was skipped;"
                        + " delete it first to restore the saved version");
            }
        } catch (FilerException e) {
            if (e.reason() == FilerException.Reason.UNREACHABLE) unreachable(e);
            failed(String.valueOf(e.getMessage()));
        } catch (ServerCallException | RuntimeException e) {
            failed(e.toString());
        }
    }

    /**
     * Creates or overwrites an entry.
     *
     * @return false if the file is newer than the saved entry and was skipped: the saved data is already deleted, and
     *     overwriting would delete the new data too
     */
    private boolean createOrReplace(String directory, Entry entry) throws FilerException {
        CreateEntryRequest.Builder request =
                CreateEntryRequest.newBuilder().setDirectory(directory).setEntry(entry);
        try {
            filer.createComplete(request.setOExcl(true).build());
        } catch (FilerException e) {
            if (e.reason() != FilerException.Reason.ALREADY_EXISTS) throw e;
            long saved = entry.getAttributes().getMtime();
            boolean isNewer = !entry.getIsDirectory()
                    && filer.find(EntryWalk.join(directory, entry.getName()))
                            .filter(existing -> existing.getAttributes().getMtime() > saved)
                            .isPresent();
            if (isNewer) return false;
            filer.createComplete(request.setOExcl(false).build());
        }
        return true;
    }

    private synchronized void created(String directory, Entry entry) {
        if (entry.getIsDirectory()) directories++;
        else files++;
        if (run.flags().isOn("v")) run.out().println("load " + EntryWalk.join(directory, entry.getName()));
    }

    private synchronized void lost(String file) {
        withoutData++;
        if (lost.size() < MAX_SHOWN) lost.add(file);
    }

    private synchronized void failed(String reason) {
        failed++;
        if (failures.size() < MAX_SHOWN) failures.add(reason);
    }

    private synchronized void unreachable(FilerException lost) {
        unreachable = Optional.of(lost);
    }

    private synchronized void throwIfUnreachable() throws FilerException {
        if (unreachable.isPresent()) throw unreachable.get();
    }
}
