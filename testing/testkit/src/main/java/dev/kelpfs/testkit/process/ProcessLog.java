package dev.kelpfs.testkit.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the part of a log file that was written since the process started. The log is streamed from disk; only the tail
 * is held in memory.
 */
public final class ProcessLog {
    private static final int TAIL_BYTES = 4096;

    private final Path file;
    private final long startOffset;

    private ProcessLog(Path file, long startOffset) {
        this.file = file;
        this.startOffset = startOffset;
    }

    static ProcessLog fromEndOf(Path file) {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            return new ProcessLog(file, Files.exists(file) ? Files.size(file) : 0);
        } catch (IOException e) {
            throw new UncheckedIOException("failed to prepare log file " + file, e);
        }
    }

    /** Returns the first line that contains a match for the pattern. */
    public Optional<String> find(Pattern pattern) {
        return scan(pattern, Stream::findFirst);
    }

    /** Returns the last line that contains a match for the pattern. */
    public Optional<String> findLast(Pattern pattern) {
        return scan(pattern, matches -> matches.reduce((earlier, later) -> later));
    }

    private Optional<String> scan(Pattern pattern, Function<Stream<String>, Optional<String>> choice) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            channel.position(startOffset);
            // The process may have written only part of a multi-byte character.
            CharsetDecoder decoder = StandardCharsets.UTF_8
                    .newDecoder()
                    .onMalformedInput(CodingErrorAction.REPLACE)
                    .onUnmappableCharacter(CodingErrorAction.REPLACE);
            BufferedReader lines = new BufferedReader(Channels.newReader(channel, decoder, -1));
            return choice.apply(lines.lines().filter(pattern.asPredicate()));
        } catch (IOException e) {
            throw new UncheckedIOException("failed to read log file " + file, e);
        }
    }

    /** Returns up to the last 4 KiB of the log. */
    public String tail() {
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            long from = Math.max(startOffset, in.length() - TAIL_BYTES);
            byte[] bytes = new byte[(int) (in.length() - from)];
            in.seek(from);
            in.readFully(bytes);
            return new String(bytes, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("failed to read log file " + file, e);
        }
    }
}
