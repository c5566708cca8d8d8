package dev.kelpfs.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The source tree, which Git and other tools may modify at any time. */
final class SourceTree {
    static final Path ROOT = Path.of("").toAbsolutePath().getParent().getParent();

    private SourceTree() {}

    /** Returns the directories two levels below the root that contain sources and a pom.xml. */
    static List<Path> modules() throws IOException {
        List<Path> modules = new ArrayList<>();
        for (Path group : directories(ROOT)) {
            for (Path module : directories(group)) {
                if (Files.exists(module.resolve("pom.xml")) && Files.isDirectory(module.resolve("src")))
                    modules.add(module);
            }
        }
        return modules;
    }

    /** Returns the modules and the example projects nested in them. */
    static List<Path> projects() throws IOException {
        List<Path> projects = new ArrayList<>(modules());
        for (int i = 0; i < projects.size(); i++) {
            for (Path inside : directories(projects.get(i))) {
                // A module may group its projects in a subdirectory.
                if (Files.exists(inside.resolve("pom.xml"))) projects.add(inside);
                else if (!inside.endsWith("src") && !inside.endsWith("target")) {
                    directories(inside).stream()
                            .filter(each -> Files.exists(each.resolve("pom.xml")))
                            .forEach(projects::add);
                }
            }
        }
        return projects.stream()
                .filter(each -> Files.isDirectory(each.resolve("src")))
                .toList();
    }

    /** Returns the non-hidden subdirectories. Tolerates files being created and deleted concurrently. */
    private static List<Path> directories(Path parent) throws IOException {
        try (Stream<Path> entries = Files.list(parent)) {
            return entries.filter(entry -> !entry.getFileName().toString().startsWith(".") && Files.isDirectory(entry))
                    .toList();
        }
    }
}
