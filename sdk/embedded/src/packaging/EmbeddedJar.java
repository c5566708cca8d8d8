import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.constant.ClassDesc;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * Adds the servers and their libraries to the {@code kelp-embedded} jar under {@code kelp-program/}, with class files
 * renamed to {@code .classdata}. {@code dev.kelpfs.embedded} loads them from there, and an application's class loaders
 * and tools do not pick them up. Run by the build: {@code java -cp <class path> EmbeddedJar.java <jar>}.
 *
 * <p>Classes needed at startup are rewritten for speed: the two copies of Netty are merged ({@link SharedNetty}), and
 * lambdas are precompiled to classes ({@link StaticLambdas}). Everything else is copied without recompression. The
 * output is reproducible.
 */
final class EmbeddedJar {
    private static final String PREFIX = "kelp-program/";
    private static final String CLASS = ".class";

    /**
     * Jars to exclude. They are needed only by this tool, or by features that embedded clusters lack: multiple masters,
     * databases and configuration files.
     */
    private static final Pattern JARS_LEFT_OUT =
            Pattern.compile("(commons-(codec|compress|io|lang3)|rocksdbjni|ratis|tomlj|antlr4)-.*");

    /** Jar entries to exclude: native code, multi-release class variants, and protobuf messages for Google services. */
    private static final Pattern LEFT_OUT = Pattern.compile(String.join(
            "|",
            ".*/",
            "(.*/)?module-info\\.class",
            ".*\\.proto",
            "(com/)?google/(api|apps|cloud|geo|logging|shopping)/.*",
            "META-INF/(MANIFEST\\.MF|INDEX\\.LIST|[^/]*\\.(SF|RSA|DSA)|(maven|native|native-image|versions)/.*)"));

    private static final Pattern JOINED = Pattern.compile("META-INF/(services/.*|(LICENSE|NOTICE)(\\.txt)?)");
    private static final Pattern CHANGED = Pattern.compile("(dev/kelpfs|io/grpc/netty)/.*\\.class");

    private record Source(ZipFile jar, ZipArchiveEntry entry) {
        byte[] read() throws IOException {
            try (InputStream in = jar.getInputStream(entry)) {
                return in.readAllBytes();
            }
        }
    }

    /** Files by output name. For duplicates, the first on the class path wins. */
    private final Map<String, Source> files = new LinkedHashMap<>();
    /** Service provider files and license texts, which must be preserved and are merged. */
    private final Map<String, Set<String>> joined = new TreeMap<>();

    private EmbeddedJar() {}

    public static void main(String[] arguments) throws IOException {
        Path target = Path.of(arguments[0]);
        Path temporary = target.resolveSibling(target.getFileName() + ".new");
        EmbeddedJar program = new EmbeddedJar();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            Path path = Path.of(entry);
            if (entry.endsWith(".jar")
                    && !JARS_LEFT_OUT.matcher(path.getFileName().toString()).matches()) program.add(path);
        }
        try (ZipFile own = ZipFile.builder().setPath(target).get();
                ZipArchiveOutputStream out = new ZipArchiveOutputStream(
                        new BufferedOutputStream(Files.newOutputStream(temporary), 1 << 20))) {
            for (ZipArchiveEntry entry : Collections.list(own.getEntriesInPhysicalOrder())) {
                // Skip entries that an earlier run added, which are present in an incremental build.
                if (!entry.getName().startsWith(PREFIX)) out.addRawArchiveEntry(entry, own.getRawInputStream(entry));
            }
            program.writeTo(out);
        }
        Files.move(temporary, target, StandardCopyOption.REPLACE_EXISTING);
    }

    private void add(Path path) throws IOException {
        ZipFile jar = ZipFile.builder().setPath(path).get();
        for (ZipArchiveEntry entry : Collections.list(jar.getEntriesInPhysicalOrder())) {
            String name = entry.getName();
            if (LEFT_OUT.matcher(name).matches()) continue;
            Source source = new Source(jar, entry);
            if (JOINED.matcher(name).matches()) {
                joined.computeIfAbsent(name, _ -> new LinkedHashSet<>())
                        .add(new String(source.read(), StandardCharsets.UTF_8));
            } else {
                files.putIfAbsent(SharedNetty.name(name), source);
            }
        }
    }

    private void writeTo(ZipArchiveOutputStream out) throws IOException {
        StaticLambdas lambdas = new StaticLambdas(ClassHierarchyResolver.ofResourceParsing(this::open)
                .orElse(ClassHierarchyResolver.defaultResolver())
                .cached());
        for (Map.Entry<String, Source> file : files.entrySet()) {
            String name = file.getKey();
            Source source = file.getValue();
            if (!CHANGED.matcher(source.entry.getName()).matches()) {
                out.addRawArchiveEntry(below(name, source.entry), source.jar.getRawInputStream(source.entry));
                continue;
            }
            byte[] code = SharedNetty.use(source.read());
            Map<String, byte[]> written = name.startsWith("dev/") ? lambdas.write(code) : Map.of();
            if (written.isEmpty()) write(out, stored(name), code);
            for (Map.Entry<String, byte[]> each : written.entrySet())
                write(out, stored(each.getKey() + CLASS), each.getValue());
        }
        for (Map.Entry<String, Set<String>> text : joined.entrySet()) {
            write(
                    out,
                    PREFIX + text.getKey(),
                    String.join("\n", text.getValue()).getBytes(StandardCharsets.UTF_8));
        }
    }

    private @Nullable InputStream open(ClassDesc type) {
        String descriptor = type.descriptorString();
        Source source = files.get(descriptor.substring(1, descriptor.length() - 1) + CLASS);
        try {
            return source == null ? null : new ByteArrayInputStream(SharedNetty.use(source.read()));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static String stored(String name) {
        return PREFIX + (name.endsWith(CLASS) ? name + "data" : name);
    }

    private static ZipArchiveEntry below(String name, ZipArchiveEntry entry) {
        ZipArchiveEntry moved = new ZipArchiveEntry(stored(name));
        moved.setMethod(entry.getMethod());
        moved.setSize(entry.getSize());
        moved.setCompressedSize(entry.getCompressedSize());
        moved.setCrc(entry.getCrc());
        moved.setTime(0);
        return moved;
    }

    private static void write(ZipArchiveOutputStream out, String name, byte[] content) throws IOException {
        ZipArchiveEntry entry = new ZipArchiveEntry(name);
        entry.setTime(0);
        out.putArchiveEntry(entry);
        out.write(content);
        out.closeArchiveEntry();
    }
}
