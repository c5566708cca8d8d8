package dev.kelpfs.embedded;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/**
 * Finds a local JDK that can run the servers. Checks {@code kelp.java.home}, {@code KELP_JAVA_HOME} and
 * {@code JAVA_HOME} first, then the standard locations used by operating systems, IDEs, SDKMAN and GitHub runners.
 * Candidates are never launched; the version is read from their {@code release} file.
 */
final class NewerJava {
    private static final String PROPERTY = "kelp.java.home";
    private static final String VARIABLE = "KELP_JAVA_HOME";

    private NewerJava() {}

    /**
     * Returns the {@code java} executable.
     *
     * @throws IllegalStateException if none is found; the message explains what to do
     */
    static Path find() {
        for (Path home : homes()) {
            Path java = home.resolve("bin/java");
            if (version(home) >= Servers.MIN_JAVA_VERSION && Files.isExecutable(java)) return java;
        }
        throw new IllegalStateException("the Kelp servers require Java " + Servers.MIN_JAVA_VERSION
                + " or later; this JVM is Java " + Runtime.version().feature()
                + " and no newer one was found. Install JDK " + Servers.MIN_JAVA_VERSION + ", or set " + VARIABLE
                + " or -D" + PROPERTY + " to its directory");
    }

    private static List<Path> homes() {
        List<Path> homes = new ArrayList<>();
        for (String configured :
                new String[] {System.getProperty(PROPERTY), System.getenv(VARIABLE), System.getenv("JAVA_HOME")}) {
            if (configured != null && !configured.isEmpty()) homes.add(Path.of(configured));
        }
        System.getenv().forEach((name, value) -> {
            if (name.matches("JAVA_?[0-9]+_HOME(_.*)?|JAVA_HOME_.*")) homes.add(Path.of(value));
        });
        Path user = Path.of(System.getProperty("user.home", ""));
        for (Path parent : List.of(
                Path.of("/usr/lib/jvm"),
                Path.of("/usr/java"),
                Path.of("/opt/java"),
                Path.of("/opt"),
                user.resolve(".sdkman/candidates/java"),
                user.resolve(".jdks"),
                user.resolve(".gradle/jdks"),
                Path.of("/Library/Java/JavaVirtualMachines"))) {
            homes.addAll(candidatesIn(parent));
        }
        return homes;
    }

    private static List<Path> candidatesIn(Path parent) {
        List<Path> homes = new ArrayList<>();
        if (!Files.isDirectory(parent)) return homes;
        try (DirectoryStream<Path> children = Files.newDirectoryStream(parent)) {
            for (Path child : children) {
                homes.add(child);
                homes.add(child.resolve("Contents/Home"));
            }
        } catch (IOException e) {
            // Try the other locations.
        }
        return homes;
    }

    /** Returns the feature version, or 0 if the directory is not a JDK or its version is unknown. */
    private static int version(Path home) {
        Path release = home.resolve("release");
        if (!Files.isRegularFile(release)) return 0;
        Properties properties = new Properties();
        try (InputStream in = Files.newInputStream(release)) {
            properties.load(in);
            return Optional.ofNullable(properties.getProperty("JAVA_VERSION"))
                    .map(text -> Runtime.Version.parse(text.replace("\"", "")).feature())
                    .orElse(0);
        } catch (IOException | IllegalArgumentException e) {
            return 0;
        }
    }
}
