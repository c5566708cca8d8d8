package dev.kelpfs.junit;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.embedded.EmbeddedKelp;
import dev.kelpfs.embedded.Faults;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real S3 endpoint and filer for the tests of a class:
 *
 * <pre>{@code
 * @RegisterExtension static final KelpServer kelp = KelpServer.withBuckets("photos");
 *
 * @Test void storesPhotos(S3Client s3) {
 *     s3.putObject(request -> request.bucket("photos").key("a.jpg"), RequestBody.fromString("..."));
 * }
 * }</pre>
 *
 * <p>Each such field has servers and data of its own, so classes that run at the same time do not meet. In a static field they serve all
 * tests of the class, in another field each test anew. A parameter of type {@code S3Client} or {@code KelpClient} is a client of them, if
 * the program has the AWS SDK 2 or {@code kelp-client}; with {@code kelp-nio}, a {@code Path} is the first bucket. Safe for all threads.
 */
public final class KelpServer implements BeforeAllCallback, AfterAllCallback, BeforeEachCallback, AfterEachCallback, ParameterResolver {
    /** By the names of their types, because a program has the libraries of those that it uses only. */
    private static final Map<String, Function<EmbeddedKelp, AutoCloseable>> CLIENTS = Map.of(
            "software.amazon.awssdk.services.s3.S3Client", kelp -> AmazonClient.of(kelp),
            "dev.kelpfs.client.KelpClient", kelp -> FileIdClient.of(kelp));

    private static final String DIRECTORY = Path.class.getName();

    private final String[] buckets;

    // Guarded by this.
    /** Classes and tests that run with it: nested ones begin while the outer one has not ended. */
    @GuardedBy("this")
    private int users;
    @GuardedBy("this")
    private @Nullable EmbeddedKelp running;
    /** Those that tests have asked for, by their types. */
    @GuardedBy("this")
    private final Map<String, AutoCloseable> clients = new HashMap<>();

    private KelpServer(String... buckets) {
        this.buckets = buckets;
    }

    /** Without buckets, also for {@code @ExtendWith(KelpServer.class)}. */
    public KelpServer() {
        this(new String[0]);
    }

    /** With these buckets, which are empty when the first test begins. */
    public static KelpServer withBuckets(String... names) {
        return new KelpServer(names.clone());
    }

    /** Where clients of S3 find it. They address buckets by path: {@code forcePathStyle(true)}. */
    public URI endpoint() {
        return kelp().endpoint();
    }

    /** The id of a key that may do everything. */
    public String accessKey() {
        return kelp().accessKey();
    }

    /** The secret of that key. */
    public String secretKey() {
        return kelp().secretKey();
    }

    /** The region that clients of S3 want to be told. */
    public String region() {
        return kelp().region();
    }

    /** Faults of servers and network, for tests of what a program does about them. */
    public Faults faults() {
        return kelp().faults();
    }

    /** The servers themselves. @throws IllegalStateException before and after the tests */
    public synchronized EmbeddedKelp kelp() {
        if (running != null) return running;
        throw new IllegalStateException("Kelp only runs during tests; is the field annotated with @RegisterExtension?");
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        begin();
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        end();
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        begin();
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        end();
    }

    private synchronized void begin() {
        if (running == null) running = EmbeddedKelp.start(buckets);
        users++;
    }

    private synchronized void end() throws Exception {
        users--;
        if (users > 0 || running == null) return;
        EmbeddedKelp ending = running;
        running = null;
        try {
            for (AutoCloseable client : clients.values()) client.close();
        } finally {
            clients.clear();
            ending.close();
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        boolean isDirectory = type(parameter).equals(DIRECTORY) && !parameter.isAnnotated(TempDir.class);
        return isDirectory || CLIENTS.containsKey(type(parameter));
    }

    @Override
    public synchronized Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        if (type(parameter).equals(DIRECTORY)) return directory();
        return clients.computeIfAbsent(type(parameter), type -> requireNonNull(CLIENTS.get(type)).apply(kelp()));
    }

    /** The first bucket, or all files if there is none. */
    @GuardedBy("this")
    private Path directory() {
        Path directory = Path.of(URI.create(kelp().files() + (buckets.length == 0 ? "/" : "/buckets/" + buckets[0])));
        clients.putIfAbsent(DIRECTORY, directory.getFileSystem());
        return directory;
    }

    private static String type(ParameterContext parameter) {
        return parameter.getParameter().getType().getName();
    }
}
