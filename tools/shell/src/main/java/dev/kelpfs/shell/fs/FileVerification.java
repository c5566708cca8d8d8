package dev.kelpfs.shell.fs;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.files.EntryWalk;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;

/**
 * Verifies that file data exists on the volume servers, checking many files concurrently. Results are reported on the
 * calling thread, in file order.
 */
public final class FileVerification {
    private static final int BATCH_SIZE = 128;

    private final FilerClient filer;
    private final ChunkCheck chunks;

    public FileVerification(FilerClient filer, ChunkCheck chunks) {
        this.filer = filer;
        this.chunks = chunks;
    }

    /**
     * The verification result for one file.
     *
     * @param chunks the file's chunk count
     * @param problem the problem found; empty if the file is intact
     */
    public record Result(String path, long chunks, String problem) {}

    /** Receives verification results. */
    @FunctionalInterface
    public interface Reporter {
        void report(Result result) throws IOException;

        /** Wraps this reporter to add each result's chunk count to the progress display. */
        default Reporter countedBy(Progress progress) {
            return result -> {
                report(result);
                progress.add(result.chunks(), 0);
            };
        }
    }

    private record Task(String directory, Entry entry) {
        String path() {
            return EntryWalk.join(directory, entry.getName());
        }
    }

    /** A source of entries to verify. */
    @FunctionalInterface
    interface Source {
        void visit(EntryWalk.Visitor visitor) throws IOException;
    }

    /**
     * Checks all files in and under a directory.
     *
     * @param filter selects the files to check
     */
    public void below(String directory, Predicate<Entry> filter, Reporter reporter) throws IOException {
        check(visitor -> new EntryWalk(filer).below(directory, visitor), filter, reporter);
    }

    /**
     * Verifies the files from the given source. Problems are ignored for files that were modified after the source read
     * them.
     */
    void check(Source files, Predicate<Entry> filter, Reporter reporter) throws IOException {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Task> batch = new ArrayList<>();
            files.visit((parent, entry) -> {
                if (entry.getChunksCount() == 0 || !filter.test(entry)) return;
                batch.add(new Task(parent, entry));
                if (batch.size() == BATCH_SIZE) check(batch, threads, reporter);
            });
            check(batch, threads, reporter);
        }
    }

    private void check(List<Task> files, ExecutorService threads, Reporter reporter) throws IOException {
        List<Future<Result>> results =
                files.stream().map(file -> threads.submit(() -> check(file))).toList();
        files.clear();
        for (Future<Result> result : results) {
            try {
                reporter.report(result.get());
            } catch (ExecutionException e) {
                Throwable cause = requireNonNull(e.getCause());
                throw new IOException(cause.getMessage(), cause);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("verification was interrupted", e);
            }
        }
    }

    private Result check(Task file) throws IOException {
        List<FileChunk> all = new ArrayList<>();
        Optional<String> problem = problem(file.entry, all);
        // The file may have been modified or deleted since it was listed.
        if (problem.isPresent()
                && !filer.find(file.path()).map(Entry::getChunksList).equals(Optional.of(file.entry.getChunksList()))) {
            problem = Optional.empty();
        }
        return new Result(file.path(), all.size(), problem.orElse(""));
    }

    /** Checks a file's chunks and returns a description of the first problem, or empty if all chunks are present. */
    Optional<String> problem(Entry file) throws ServerCallException {
        return problem(file, new ArrayList<>());
    }

    private Optional<String> problem(Entry entry, List<FileChunk> all) throws ServerCallException {
        try {
            filer.data().visitChunks(entry, all::add);
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
        return chunks.firstProblem(all);
    }
}
