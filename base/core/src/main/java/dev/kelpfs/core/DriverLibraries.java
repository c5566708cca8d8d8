package dev.kelpfs.core;

import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Loads optional client libraries, such as database drivers, from the jars in the {@code drivers} directory next to the
 * application jar, and in the one that {@value #PLUGINS} names. They are kept off the class path so that only the processes that need them load them.
 */
public final class DriverLibraries {
    /** User-facing advice for a missing library. */
    public static final String REMEDY = "extract the Kelp drivers archive over this installation";

    /** The environment variable that names a directory of plug-ins. */
    public static final String PLUGINS = "KELP_PLUGINS";

    private static final String DIRECTORY = "drivers";

    private DriverLibraries() {}

    /** Lazy holder for the class loader. The jars stay open for the life of the process. */
    private static final class LoaderHolder {
        static final ClassLoader LOADER = open();
    }

    /**
     * Returns the class loader for driver and application classes. Its name is the driver directory, for use in
     * messages.
     */
    public static ClassLoader loader() {
        return LoaderHolder.LOADER;
    }

    /**
     * Returns the first service provider that matches the predicate.
     *
     * @param purpose what the provider is needed for, used in error messages
     * @throws IOException if there is no such provider or its jars cannot be loaded; the message includes a remedy
     */
    public static <P> P find(Class<P> service, Predicate<P> filter, String purpose) throws IOException {
        try {
            for (P provider : ServiceLoader.load(service, loader())) {
                if (filter.test(provider)) return provider;
            }
        } catch (ServiceConfigurationError | LinkageError e) {
            throw new IOException("cannot load the jars in " + loader().getName() + " for " + purpose + ": " + e, e);
        }
        throw new IOException("no driver jar for " + purpose + " found in " + loader().getName() + "; " + REMEDY);
    }

    private static ClassLoader open() {
        ClassLoader appLoader = DriverLibraries.class.getClassLoader();
        File jar = new File(System.getProperty("java.class.path").split(File.pathSeparator)[0]).getAbsoluteFile();
        File directory = new File(jar.getParentFile(), DIRECTORY);
        Stream<File> plugins = Stream.ofNullable(System.getenv(PLUGINS))
                .filter(name -> !name.isEmpty())
                .map(File::new);
        URL[] urls = Stream.concat(Stream.of(directory), plugins)
                .flatMap(DriverLibraries::jars)
                .map(DriverLibraries::url)
                .toArray(URL[]::new);
        return new URLClassLoader(directory.toString(), urls, appLoader);
    }

    /** The directory may be missing: tests use the class path, and drivers are optional in an installation. */
    private static Stream<File> jars(File directory) {
        return Stream.ofNullable(directory.listFiles((parent, name) -> name.endsWith(".jar")))
                .flatMap(Arrays::stream);
    }

    private static URL url(File jar) {
        try {
            return jar.toURI().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalStateException("cannot convert " + jar + " to a URL", e);
        }
    }
}
