package dev.kelpfs.cli.server;

import java.util.List;

/**
 * Parent class loader for plugins. Exposes only the store interface, the settings and the logging API; a plugin bundles
 * everything else, in whichever versions it needs.
 */
final class PublishedClasses extends ClassLoader {
    private static final List<String> PACKAGES =
            List.of("dev.kelpfs.filerstore.", "dev.kelpfs.core.", "org.slf4j.", "org.jspecify.");

    private final ClassLoader program;

    PublishedClasses(ClassLoader program) {
        super("published", ClassLoader.getPlatformClassLoader());
        this.program = program;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (PACKAGES.stream().anyMatch(name::startsWith)) return program.loadClass(name);
        throw new ClassNotFoundException(name);
    }
}
