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
 * A JUnit extension that provides a real S3 endpoint and filer to a test class:
 *
 * <pre>{@code
 * @RegisterExtension static final KelpServer kelp = KelpServer.withBuckets("photos");
 *
 * @Test void storesPhotos(S3Client s3) {
 *     s3.putObject(request -> request.bucket("photos").key("a.jpg"), RequestBody.fromString("..."));
 * }
 * }</pre>
 *
 * <p>Each field gets dedicated servers and data, so test classes that run concurrently are isolated. A static field
 * shares the servers among all tests in the class; an instance field starts fresh ones for each test. Parameters of
 * type {@code S3Client} or {@code KelpClient} are injected with a connected client if the AWS SDK 2 or
 * {@code kelp-client} is on the class path. With {@code kelp-nio}, a {@code Path} parameter resolves to the first
 * bucket. Thread-safe.
 */
public final class KelpServer
        implements BeforeAllCallback, AfterAllCallback, BeforeEachCallback, AfterEachCallback, ParameterResolver {
    /** Client factories, keyed by class name because only some of the client libraries may be on the class path. */
    private static final Map<String, Function<EmbeddedKelp, AutoCloseable>> CLIENTS = Map.of(
            "software.amazon.awssdk.services.s3.S3Client", kelp -> AmazonClient.of(kelp),
            "dev.kelpfs.client.KelpClient", kelp -> FileIdClient.of(kelp));

    private static final String DIRECTORY = Path.class.getName();

    private final String[] buckets;

    /** Reference count of the running test classes and tests, which may be nested. */
    @GuardedBy("this")
    private int refCount;

    @GuardedBy("this")
    private @Nullable EmbeddedKelp running;
    /** Clients that have been injected, by class name. */
    @GuardedBy("this")
    private final Map<String, AutoCloseable> clients = new HashMap<>();

    private KelpServer(String... buckets) {
        this.buckets = buckets;
    }

    /** Creates an extension without buckets. Also used by {@code @ExtendWith(KelpServer.class)}. */
    public KelpServer() {
        this(new String[0]);
    }

    /** Creates an extension with these buckets, which are empty when the first test starts. */
    public static KelpServer withBuckets(String... names) {
        return new KelpServer(names.clone());
    }

    /** Returns the S3 endpoint. Clients must use path-style addressing: {@code forcePathStyle(true)}. */
    public URI endpoint() {
        return kelp().endpoint();
    }

    /** Returns the id of an access key with full permissions. */
    public String accessKey() {
        return kelp().accessKey();
    }

    /** Returns the secret key for {@link #accessKey}. */
    public String secretKey() {
        return kelp().secretKey();
    }

    /** Returns the region to configure in S3 clients. */
    public String region() {
        return kelp().region();
    }

    /** Returns the fault injector, for testing how an application handles server and network failures. */
    public Faults faults() {
        return kelp().faults();
    }

    /**
     * Returns the running instance.
     *
     * @throws IllegalStateException if called before or after the tests
     */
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
        refCount++;
    }

    private synchronized void end() throws Exception {
        refCount--;
        if (refCount > 0 || running == null) return;
        EmbeddedKelp stopping = running;
        running = null;
        try {
            for (AutoCloseable client : clients.values()) client.close();
        } finally {
            clients.clear();
            stopping.close();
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
        return clients.computeIfAbsent(
                type(parameter), type -> requireNonNull(CLIENTS.get(type)).apply(kelp()));
    }

    /** Returns the first bucket, or the root directory if there are no buckets. */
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
