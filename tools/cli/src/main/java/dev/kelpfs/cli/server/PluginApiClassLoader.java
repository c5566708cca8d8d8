package dev.kelpfs.cli.server;

import java.util.List;

/**
 * Parent class loader for plugins. Exposes only the store interface, the settings classes and the logging API; plugins
 * must bundle all other dependencies.
 */
final class PluginApiClassLoader extends ClassLoader {
    private static final List<String> PACKAGES =
            List.of("dev.kelpfs.filerstore.", "dev.kelpfs.core.", "org.slf4j.", "org.jspecify.");

    private final ClassLoader application;

    PluginApiClassLoader(ClassLoader application) {
        super("published", ClassLoader.getPlatformClassLoader());
        this.application = application;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (PACKAGES.stream().anyMatch(name::startsWith)) return application.loadClass(name);
        throw new ClassNotFoundException(name);
    }
}
