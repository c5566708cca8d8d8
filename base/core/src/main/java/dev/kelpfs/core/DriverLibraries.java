package dev.kelpfs.core;

import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.function.Predicate;

/**
 * Client libraries that only some processes need, such as those of databases: the jars in the directory {@code drivers} beside the jar
 * of the program. They are apart from it so that a process which needs none of them does not load them.
 */
public final class DriverLibraries {
    /** What to do when a library is missing, for people. */
    public static final String REMEDY = "extract the Kelp drivers archive over this installation";

    private static final String DIRECTORY = "drivers";

    private DriverLibraries() {}

    /** Made when it is first needed. The jars stay open as long as the process. */
    private static final class Found {
        static final ClassLoader LOADER = open();
    }

    /** Finds the classes of these libraries, and those of the program. Its name tells people where they are. */
    public static ClassLoader loader() {
        return Found.LOADER;
    }

    /**
     * The provider of a service that fits.
     *
     * @param what it is needed for, for people
     * @throws IOException if there is none, or its jars cannot be used; the message says what to do
     */
    public static <P> P find(Class<P> service, Predicate<P> fits, String what) throws IOException {
        try {
            for (P provider : ServiceLoader.load(service, loader())) {
                if (fits.test(provider)) return provider;
            }
        } catch (ServiceConfigurationError | LinkageError broken) {
            throw new IOException("cannot load the jars in " + loader().getName() + " for " + what + ": " + broken, broken);
        }
        throw new IOException("no driver jar for " + what + " found in " + loader().getName() + "; " + REMEDY);
    }

    private static ClassLoader open() {
        ClassLoader program = DriverLibraries.class.getClassLoader();
        File jar = new File(System.getProperty("java.class.path").split(File.pathSeparator)[0]).getAbsoluteFile();
        File directory = new File(jar.getParentFile(), DIRECTORY);
        File[] jars = directory.listFiles((parent, name) -> name.endsWith(".jar"));
        // Tests have them on their class path, and an installation without them finds none.
        if (jars == null) jars = new File[0];
        URL[] urls = new URL[jars.length];
        for (int i = 0; i < jars.length; i++) urls[i] = url(jars[i]);
        return new URLClassLoader(directory.toString(), urls, program);
    }

    private static URL url(File jar) {
        try {
            return jar.toURI().toURL();
        } catch (MalformedURLException impossible) {
            throw new IllegalStateException("cannot convert " + jar + " to a URL", impossible);
        }
    }
}
