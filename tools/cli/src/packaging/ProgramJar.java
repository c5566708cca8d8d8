import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * Merges all jars on the class path into a single application jar, and writes native libraries to the {@code native}
 * directory next to it. Entries are copied in compressed form, which is ten times faster than recompressing them. The
 * build runs it as {@code java -cp <class path> ProgramJar.java <new jar> <jar of this module>}.
 *
 * <p>When entries share a name, the first one on the class path wins, as with a class loader. The exceptions are
 * service provider files and license texts, which are concatenated; every license must be redistributed.
 */
final class ProgramJar {
    private static final Pattern LEFT_OUT = Pattern.compile(String.join(
            "|",
            ".*/", // directories
            "(.*/)?module-info\\.class",
            // Native libraries for unsupported platforms; RocksDB's are 10 to 20 MB each.
            "librocksdbjni-(linux32|linux-ppc64le|linux-s390x|linux-riscv64|osx-x86_64|win64).*",
            "META-INF/native/.*(windows|osx_x86_64).*",
            "org/jline/nativ/(Windows|FreeBSD|Mac/x86|Linux/(arm/|armv|ppc|x86/)).*",
            // Unused protobuf messages and services bundled with gRPC.
            "(com/)?google/(api|apps|cloud|geo|logging|longrunning|shopping|type|rpc/context)/.*",
            "io/grpc/(binarylog|channelz)/.*",
            // Netty code for protocols that no server uses, in both the plain and the shaded Netty.
            "io/(grpc/netty/shaded/io/)?netty/handler/codec/(rtsp|serialization|spdy|json|bytes|string)/.*",
            "io/(grpc/netty/shaded/io/)?netty/handler/codec/http/(websocketx|multipart|cors|cookie)/.*",
            "io/grpc/netty/shaded/io/netty/handler/codec/(compression|socks.*)/.*",
            "io/grpc/netty/shaded/io/netty/handler/(traffic|timeout|pcap|ipfilter|stream|flow|address|flush)/.*",
            "META-INF/resources/webjars/.*(\\.(cjs|esm|iife)\\.js|\\.d\\.ts)",
            ".*\\.proto",
            "META-INF/(MANIFEST\\.MF|INDEX\\.LIST|[^/]*\\.(SF|RSA|DSA)|(maven|native-image)/.*)"));

    /**
     * Large native libraries are placed next to the jar; otherwise the process would have to extract them to disk on
     * every start.
     */
    private static final Pattern NATIVE =
            Pattern.compile("(META-INF/native/)?lib(rocksdbjni|(io_grpc_netty_shaded_)?netty_tcnative).*");

    /**
     * Matches the Ratis jars, which shade gRPC, Netty and Guava. Masters use Kelp's own Raft transport, so most of that
     * code is excluded.
     */
    private static final Pattern RATIS_JAR = Pattern.compile("ratis-.*");

    private static final Pattern RATIS_LEFT_OUT = Pattern.compile(String.join(
            "|",
            "META-INF/native/.*",
            "org/apache/ratis/(test|proto/(grpc|netty))/.*",
            "org/apache/ratis/thirdparty/com/google/(gson|thirdparty|protobuf/(util|compiler))/.*",
            "org/apache/ratis/thirdparty/com/google/common/(graph|reflect|eventbus|escape|html|xml)/.*",
            "org/apache/ratis/thirdparty/io/(grpc|perfmark|netty/(handler|resolver|bootstrap|internal|buffer/search))/.*",
            "org/apache/ratis/thirdparty/io/netty/channel/(kqueue|pool|local|embedded|oio|group|socket/oio)/.*"));

    private static final Pattern JOINED = Pattern.compile("META-INF/(services/.*|(LICENSE|NOTICE)(\\.txt)?)");
    private static final String MANIFEST = """
            Manifest-Version: 1.0
            Main-Class: dev.kelpfs.cli.Main
            Multi-Release: true

            """;

    private final JarWriter out;
    private final Set<String> written = new HashSet<>();
    private final Map<String, List<String>> joined = new TreeMap<>();

    /** Output directory for native libraries. */
    private final Path libraries;

    private ProgramJar(JarWriter out, Path libraries) {
        this.out = out;
        this.libraries = libraries;
    }

    public static void main(String[] arguments) throws IOException {
        Path target = Path.of(arguments[0]);
        Path own = Path.of(arguments[1]);
        Path libraries = target.resolveSibling("native");
        Files.createDirectories(libraries);
        Path temporary = target.resolveSibling(target.getFileName() + ".new");
        try (JarWriter out = new JarWriter(temporary)) {
            ProgramJar program = new ProgramJar(out, libraries);
            out.add("META-INF/MANIFEST.MF", MANIFEST);
            program.copy(own);
            for (String jar : System.getProperty("java.class.path").split(File.pathSeparator)) {
                if (jar.endsWith(".jar")) program.copy(Path.of(jar));
            }
            for (Map.Entry<String, List<String>> text : program.joined.entrySet()) {
                out.add(text.getKey(), String.join("\n", text.getValue()));
            }
        }
        Files.move(temporary, target, StandardCopyOption.REPLACE_EXISTING);
    }

    private void copy(Path jar) throws IOException {
        boolean ratis = RATIS_JAR.matcher(jar.getFileName().toString()).matches();
        for (JarEntry entry : JarEntry.all(jar)) {
            String name = entry.name();
            if (LEFT_OUT.matcher(name).matches()
                    || ratis && RATIS_LEFT_OUT.matcher(name).matches()) continue;
            if (NATIVE.matcher(name).matches()) {
                Files.write(libraries.resolve(name.substring(name.lastIndexOf('/') + 1)), entry.content());
            } else if (JOINED.matcher(name).matches()) {
                String text = new String(entry.content(), StandardCharsets.UTF_8);
                List<String> texts = joined.computeIfAbsent(name, _ -> new ArrayList<>());
                if (!texts.contains(text)) texts.add(text);
            } else if (written.add(name)) {
                out.add(entry);
            }
        }
    }

    /**
     * A jar entry in its compressed form.
     *
     * @param method 0 for stored, 8 for deflated
     * @param bytes uncompressed size
     */
    private record JarEntry(String name, int method, int crc, int bytes, ByteBuffer packed) {
        private static final int DIRECTORY_END = 0x06054b50;
        private static final int DIRECTORY_END_BYTES = 22;
        private static final int MAX_ENTRIES = 0xffff;

        /** Reads all entries of a jar. Source: https://pkware.cachefly.net/webdocs/casestudies/APPNOTE.TXT, 4.3. */
        static List<JarEntry> all(Path jar) throws IOException {
            ByteBuffer file;
            try (FileChannel channel = FileChannel.open(jar)) {
                file = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size())
                        .order(ByteOrder.LITTLE_ENDIAN);
            }
            int end = file.limit() - DIRECTORY_END_BYTES;
            while (end >= 0 && file.getInt(end) != DIRECTORY_END) end--;
            if (end < 0) throw new IOException(jar + " is not a jar file");
            int count = Short.toUnsignedInt(file.getShort(end + 10));
            if (count == MAX_ENTRIES) throw new IOException(jar + " has too many entries");
            Map<Integer, JarEntry> byPlace = new TreeMap<>();
            int at = file.getInt(end + 16);
            for (int i = 0; i < count; i++) {
                byte[] name = new byte[file.getShort(at + 28)];
                file.get(at + 46, name);
                int local = file.getInt(at + 42);
                int data = local
                        + 30
                        + Short.toUnsignedInt(file.getShort(local + 26))
                        + Short.toUnsignedInt(file.getShort(local + 28));
                byPlace.put(
                        local,
                        new JarEntry(
                                new String(name, StandardCharsets.UTF_8),
                                file.getShort(at + 10),
                                file.getInt(at + 16),
                                file.getInt(at + 24),
                                file.slice(data, file.getInt(at + 20))));
                at += 46
                        + name.length
                        + Short.toUnsignedInt(file.getShort(at + 30))
                        + Short.toUnsignedInt(file.getShort(at + 32));
            }
            return List.copyOf(byPlace.values());
        }

        byte[] content() throws IOException {
            byte[] content = new byte[bytes];
            if (method == 0) {
                packed.duplicate().get(content);
                return content;
            }
            try (Inflater inflater = new Inflater(true)) {
                inflater.setInput(packed.duplicate());
                int length = 0;
                while (length < bytes && !inflater.finished())
                    length += inflater.inflate(content, length, bytes - length);
                return content;
            } catch (DataFormatException damaged) {
                throw new IOException(name + " is corrupt", damaged);
            }
        }
    }

    /** Writes a jar with fixed entry timestamps, so that the build is reproducible. */
    private static final class JarWriter implements Closeable {
        private static final int ENTRY = 0x04034b50;
        private static final int DIRECTORY_ENTRY = 0x02014b50;
        private static final short VERSION = 20;
        private static final short UTF_8_NAMES = 0x800;
        /** January 1, 1980, the earliest date that the format can represent. */
        private static final int NO_TIME = 0x21 << 16;

        private final BufferedOutputStream out;
        private final ByteArrayOutputStream directory = new ByteArrayOutputStream();
        private int position;
        private int count;

        JarWriter(Path path) throws IOException {
            this.out = new BufferedOutputStream(Files.newOutputStream(path), 1 << 20);
        }

        void add(String name, String text) throws IOException {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            CRC32 crc = new CRC32();
            crc.update(bytes);
            add(new JarEntry(name, 0, (int) crc.getValue(), bytes.length, ByteBuffer.wrap(bytes)));
        }

        void add(JarEntry entry) throws IOException {
            byte[] path = entry.name.getBytes(StandardCharsets.UTF_8);
            byte[] packed = new byte[entry.packed.remaining()];
            entry.packed.duplicate().get(packed);
            byte[] common = little(26)
                    .putShort(VERSION)
                    .putShort(UTF_8_NAMES)
                    .putShort((short) entry.method)
                    .putInt(NO_TIME)
                    .putInt(entry.crc)
                    .putInt(packed.length)
                    .putInt(entry.bytes)
                    .putShort((short) path.length)
                    .putShort((short) 0)
                    .array();
            directory.writeBytes(
                    little(6).putInt(DIRECTORY_ENTRY).putShort(VERSION).array());
            directory.writeBytes(common);
            directory.writeBytes(little(14).putInt(10, position).array());
            directory.writeBytes(path);
            write(little(4).putInt(ENTRY).array());
            write(common);
            write(path);
            write(packed);
            if (++count >= JarEntry.MAX_ENTRIES) throw new IOException("a jar can hold at most 65,534 entries");
        }

        private void write(byte[] bytes) throws IOException {
            out.write(bytes);
            position = Math.addExact(position, bytes.length);
        }

        private static ByteBuffer little(int bytes) {
            return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
        }

        @Override
        public void close() throws IOException {
            try (out) {
                out.write(directory.toByteArray());
                out.write(little(JarEntry.DIRECTORY_END_BYTES)
                        .putInt(JarEntry.DIRECTORY_END)
                        .putInt(0)
                        .putShort((short) count)
                        .putShort((short) count)
                        .putInt(directory.size())
                        .putInt(position)
                        .putShort((short) 0)
                        .array());
            }
        }
    }
}
