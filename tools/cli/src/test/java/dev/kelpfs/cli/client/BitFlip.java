package dev.kelpfs.cli.client;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The position of one byte in a volume or shard file, in which a bit can be flipped and restored. */
public record BitFlip(Path file, long offset, byte original, int mask) {
    /** The erasure coding that this class supports. With few shards, failed reconstructions are quick. */
    public static final String RATIO = "2+1";

    private static final int PATTERN_BYTES = 16;

    /** Finds a byte of some content in every data file and data shard of a volume that contains it. */
    public static List<BitFlip> find(List<Path> directories, String volume, byte[] content, int at) throws IOException {
        String pattern = new String(content, at, PATTERN_BYTES, StandardCharsets.ISO_8859_1);
        List<BitFlip> found = new ArrayList<>();
        for (Path directory : directories) {
            for (Path file : files(directory, volume, "dat|ec0[01]")) {
                int offset = Files.readString(file, StandardCharsets.ISO_8859_1).lastIndexOf(pattern);
                if (offset >= 0) found.add(new BitFlip(file, offset, content[at], 1));
            }
        }
        if (found.isEmpty()) throw new AssertionError("the content is not in volume " + volume);
        return found;
    }

    /** Returns the data directories of all servers. */
    public static List<Path> directories(InProcessCluster cluster) {
        return cluster.servers().stream().map(InProcessCluster.Node::data).toList();
    }

    /**
     * Returns a flip in the parity shard that makes this flip in a data shard unrecoverable. The offsets differ, so that
     * the two cannot cancel each other out.
     */
    public BitFlip inParity(List<Path> directories, String volume) throws IOException {
        List<Path> shards = new ArrayList<>();
        for (Path directory : directories) shards.addAll(files(directory, volume, "ec02"));
        return new BitFlip(shards.getFirst(), offset + 1, Files.readAllBytes(shards.getFirst())[(int) offset + 1], 1);
    }

    static List<Path> files(Path directory, String volume, String suffix) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(
                            file -> file.getFileName().toString().matches("(.*_)?" + volume + "\\.(" + suffix + ")"))
                    .toList();
        }
    }

    public void apply() throws IOException {
        write((byte) (original ^ mask));
    }

    public void undo() throws IOException {
        write(original);
    }

    private void write(byte value) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(new byte[] {value}), offset);
        }
    }
}
