package dev.kelpfs.benchmarks.jmh;

import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleChecksum;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.needle.NeedleRecord;
import dev.kelpfs.storage.needle.RecordEncoder;
import dev.kelpfs.storage.needle.RecordVersion;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Benchmarks encoding and parsing a record, and separately the checksum, which dominates both. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class RecordBenchmark {
    private static final NeedleKey KEY = new NeedleKey(0x1637037L);
    private static final Cookie COOKIE = new Cookie(0x12345678);
    private static final Path FILE = Path.of("1.dat");

    @Param({"1024", "65536"})
    int dataBytes;

    private final RecordEncoder encoder = new RecordEncoder(RecordVersion.CURRENT);
    private ByteBuffer data = ByteBuffer.allocate(0);
    private ByteBuffer record = ByteBuffer.allocate(0);
    private int bodyBytes;

    @Setup
    public void fill() {
        byte[] bytes = new byte[dataBytes];
        new SplittableRandom(1).nextBytes(bytes);
        data = ByteBuffer.allocateDirect(dataBytes).put(bytes).flip();
        bodyBytes = draft().bodyBytes(RecordVersion.CURRENT);
        record = ByteBuffer.allocateDirect((int) RecordVersion.CURRENT.recordBytes(bodyBytes));
        for (ByteBuffer piece : encode()) record.put(piece.duplicate());
        record.flip();
    }

    /** Encodes a record including its checksum, as a write does. */
    @Benchmark
    public ByteBuffer[] encode() {
        return encoder.encode(draft(), COOKIE, 1L);
    }

    /** Parses a record and verifies its checksum, as a read does. */
    @Benchmark
    public int parse() throws CorruptRecordException {
        return NeedleRecord.parse(record, RecordVersion.CURRENT, KEY.bits(), bodyBytes, FILE, 8)
                .dataBytes();
    }

    @Benchmark
    public int checksum() {
        return NeedleChecksum.of(data, 0, dataBytes);
    }

    private NeedleDraft draft() {
        return NeedleDraft.of(KEY, COOKIE)
                .data(data)
                .name("photo.jpg")
                .mime("image/jpeg")
                .lastModified(1_700_000_000L)
                .build();
    }
}
