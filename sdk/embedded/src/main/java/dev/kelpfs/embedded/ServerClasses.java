package dev.kelpfs.embedded;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.jspecify.annotations.Nullable;

/**
 * An isolating class loader for the servers and their libraries, which are stored in this class's jar under names that
 * no other class loader resolves. The loaded classes see only the JDK and each other, so the host application can use
 * any version of the same libraries.
 */
final class ServerClasses extends ClassLoader {
    private static final String PREFIX = "kelp-program/";
    private static final String CONTROL = "dev.kelpfs.cluster.ClusterControl";

    static {
        registerAsParallelCapable();
    }

    private final JarFile jar;
    private final String root;

    private ServerClasses(JarFile jar, String root) {
        super("kelp", getPlatformClassLoader());
        this.jar = jar;
        this.root = root;
    }

    /** Loads the controller that starts and stops servers in this JVM. */
    @SuppressWarnings("unchecked")
    static Function<List<String>, Map<String, String>> load() {
        ServerClasses classes = open();
        Thread current = Thread.currentThread();
        ClassLoader before = current.getContextClassLoader();
        // Libraries look up services and configuration through the context class loader.
        current.setContextClassLoader(classes);
        try {
            Object control = classes.loadClass(CONTROL).getConstructor().newInstance();
            return request -> invoke((Function<List<String>, Map<String, String>>) control, request, classes);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the kelp-embedded jar is corrupt: " + e, e);
        } finally {
            current.setContextClassLoader(before);
        }
    }

    private static Map<String, String> invoke(
            Function<List<String>, Map<String, String>> control, List<String> request, ClassLoader classes) {
        Thread current = Thread.currentThread();
        ClassLoader before = current.getContextClassLoader();
        current.setContextClassLoader(classes);
        try {
            return control.apply(request);
        } finally {
            current.setContextClassLoader(before);
        }
    }

    private static ServerClasses open() {
        URL found = ServerClasses.class.getClassLoader().getResource(PREFIX + path(CONTROL));
        if (found == null) {
            throw new IllegalStateException(
                    "the server classes are missing from the kelp-embedded jar; was it repackaged without them?");
        }
        try {
            JarURLConnection connection = (JarURLConnection) found.openConnection();
            connection.setUseCaches(false);
            String text = found.toString();
            return new ServerClasses(
                    connection.getJarFile(),
                    text.substring(0, text.length() - path(CONTROL).length()));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "failed to read the Kelp server classes from " + found + ": " + e.getMessage(), e);
        }
    }

    private static String path(String className) {
        return className.replace('.', '/') + ".classdata";
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        JarEntry entry = jar.getJarEntry(PREFIX + path(name));
        if (entry == null) throw new ClassNotFoundException(name);
        try (InputStream in = jar.getInputStream(entry)) {
            byte[] code = in.readAllBytes();
            return defineClass(name, code, 0, code.length);
        } catch (IOException e) {
            throw new ClassNotFoundException("failed to read " + name + " from " + jar.getName(), e);
        }
    }

    @Override
    protected @Nullable URL findResource(String name) {
        String stored = name.endsWith(".class") ? name + "data" : name;
        if (jar.getJarEntry(PREFIX + stored) == null) return null;
        try {
            return URI.create(root + stored).toURL();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected Enumeration<URL> findResources(String name) {
        URL found = findResource(name);
        return found == null ? Collections.emptyEnumeration() : Collections.enumeration(List.of(found));
    }
}
