package dev.kelpfs.shell.fs;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.progress.Progress;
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
 * Checks that the data of files is on the volume servers, many files at the same time. Results are reported by the calling thread, in
 * the order of the files.
 */
public final class FileVerification {
    private static final int FILES_AT_ONCE = 128;

    private final FilerClient filer;
    private final ChunkCheck chunks;

    public FileVerification(FilerClient filer, ChunkCheck chunks) {
        this.filer = filer;
        this.chunks = chunks;
    }

    /**
     * A file that was checked.
     *
     * @param chunks how many chunks it has
     * @param problem what is wrong; empty if nothing is
     */
    public record Result(String path, long chunks, String problem) {}

    /** Takes a result. */
    @FunctionalInterface
    public interface Reporter {
        void report(Result result) throws IOException;

        /** The same, and counts the chunks. */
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

    /** Passes entries to a visitor. */
    @FunctionalInterface
    interface Source {
        void visit(EntryWalk.Visitor visitor) throws IOException;
    }

    /** Checks all files at and below a directory. @param wanted chooses the files to check */
    public void below(String directory, Predicate<Entry> wanted, Reporter reporter) throws IOException, ServerCallException {
        check(visitor -> new EntryWalk(filer).below(directory, visitor), wanted, reporter);
    }

    /** Checks files of any source. One that was changed since the source has read it has no problem. */
    void check(Source files, Predicate<Entry> wanted, Reporter reporter) throws IOException, ServerCallException {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Task> waiting = new ArrayList<>();
            files.visit((parent, entry) -> {
                if (entry.getChunksCount() == 0 || !wanted.test(entry)) return;
                waiting.add(new Task(parent, entry));
                if (waiting.size() == FILES_AT_ONCE) check(waiting, threads, reporter);
            });
            check(waiting, threads, reporter);
        }
    }

    private void check(List<Task> files, ExecutorService threads, Reporter reporter) throws IOException {
        List<Future<Result>> results = files.stream().map(file -> threads.submit(() -> check(file))).toList();
        files.clear();
        for (Future<Result> result : results) {
            try {
                reporter.report(result.get());
            } catch (ExecutionException failed) {
                Throwable cause = requireNonNull(failed.getCause());
                throw new IOException(cause.getMessage(), cause);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                throw new IOException("verification was interrupted", stopped);
            }
        }
    }

    private Result check(Task file) throws IOException, ServerCallException {
        List<FileChunk> all = new ArrayList<>();
        Optional<String> problem = problem(file.entry, all);
        // The file may have been changed or deleted since it was listed.
        if (problem.isPresent() && !filer.find(file.path()).map(Entry::getChunksList).equals(Optional.of(file.entry.getChunksList()))) {
            problem = Optional.empty();
        }
        return new Result(file.path(), all.size(), problem.orElse(""));
    }

    /** What is wrong with the data of a file; empty if nothing is. */
    Optional<String> problem(Entry file) throws ServerCallException {
        return problem(file, new ArrayList<>());
    }

    private Optional<String> problem(Entry entry, List<FileChunk> all) throws ServerCallException {
        try {
            filer.data().visitChunks(entry, all::add);
        } catch (IOException unreadable) {
            return Optional.of(String.valueOf(unreadable.getMessage()));
        }
        for (FileChunk chunk : all) {
            Optional<String> problem = chunks.problem(chunk);
            if (problem.isPresent()) return problem;
        }
        return Optional.empty();
    }
}
