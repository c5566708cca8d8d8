package dev.kelpfs.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Enforces the allowed dependencies between modules. The table mirrors docs/design/modules.md; to add a dependency, update
 * both and explain why.
 */
class ModuleDependenciesTest {
    /** Allowed dependencies of each module. */
    private static final Map<String, Set<String>> ALLOWED_DEPENDENCIES = Map.ofEntries(
            Map.entry("core", Set.of()),
            Map.entry("wire", Set.of()),
            Map.entry("flags", Set.of("core")),
            Map.entry("disk", Set.of("core")),
            Map.entry("storage", Set.of("core", "disk", "wire")),
            Map.entry("http", Set.of("core")),
            Map.entry("content", Set.of("core", "http")),
            Map.entry("image", Set.of("http", "content")),
            Map.entry("rpc", Set.of("core")),
            Map.entry("serving", Set.of("flags", "core", "disk", "http", "rpc")),
            Map.entry("client", Set.of("core", "wire", "rpc")),
            Map.entry("repair", Set.of("core", "wire", "rpc", "storage")),
            Map.entry("consensus", Set.of("core", "wire", "disk", "rpc")),
            Map.entry(
                    "master",
                    Set.of("flags", "core", "wire", "disk", "http", "rpc", "serving", "client", "repair", "consensus")),
            Map.entry(
                    "volume",
                    Set.of(
                            "flags", "core", "wire", "disk", "storage", "http", "content", "image", "rpc", "serving",
                            "client", "remote")),
            Map.entry("entry", Set.of("core", "wire")),
            Map.entry("chunks", Set.of("core", "wire", "rpc", "client", "entry")),
            Map.entry("filerclient", Set.of("core", "wire", "rpc", "client", "entry", "chunks")),
            Map.entry("fs", Set.of("core", "wire", "client", "entry", "chunks", "filerclient")),
            Map.entry("remote", Set.of("core", "wire")),
            // Each database has a subpackage, which lives in a separate module together with its driver.
            Map.entry("filerstore", Set.of("core", "wire")),
            // The namespace must not depend on HTTP or gRPC.
            Map.entry("namespace", Set.of("core", "wire", "disk", "client", "entry", "chunks", "filerstore")),
            Map.entry(
                    "filesystem",
                    Set.of(
                            "core",
                            "wire",
                            "http",
                            "content",
                            "serving",
                            "client",
                            "volume",
                            "entry",
                            "fs",
                            "chunks",
                            "filerclient",
                            "remote",
                            "namespace")),
            Map.entry(
                    "filer",
                    Set.of(
                            "flags",
                            "consensus",
                            "core",
                            "wire",
                            "disk",
                            "http",
                            "content",
                            "rpc",
                            "serving",
                            "client",
                            "entry",
                            "fs",
                            "chunks",
                            "filerclient",
                            "filerstore",
                            "remote",
                            "namespace",
                            "filesystem",
                            "master",
                            "volume")),
            Map.entry("identity", Set.of("core", "wire", "content", "serving", "entry", "fs", "filesystem")),
            Map.entry("tables", Set.of("core", "wire", "entry", "filerclient", "fs", "filesystem", "identity")),
            Map.entry(
                    "iceberg",
                    Set.of("core", "wire", "http", "entry", "chunks", "fs", "filesystem", "identity", "tables", "s3")),
            Map.entry("compaction", Set.of("core", "iceberg")),
            Map.entry(
                    "s3",
                    Set.of(
                            "tables",
                            "repair",
                            "flags",
                            "core",
                            "wire",
                            "disk",
                            "http",
                            "content",
                            "rpc",
                            "serving",
                            "client",
                            "entry",
                            "fs",
                            "chunks",
                            "filerclient",
                            "filesystem",
                            "identity")),
            Map.entry("mount", Set.of("core", "wire", "disk", "client", "entry", "fs", "chunks", "filerclient")),
            Map.entry(
                    "webdav",
                    Set.of(
                            "flags",
                            "core",
                            "wire",
                            "http",
                            "content",
                            "serving",
                            "client",
                            "entry",
                            "fs",
                            "chunks",
                            "filerclient",
                            "filesystem",
                            "identity")),
            Map.entry(
                    "sftp",
                    Set.of(
                            "flags",
                            "core",
                            "wire",
                            "http",
                            "serving",
                            "client",
                            "entry",
                            "fs",
                            "nio",
                            "chunks",
                            "filerclient",
                            "identity")),
            Map.entry(
                    "sync", Set.of("core", "wire", "disk", "client", "entry", "chunks", "filerclient", "fs", "remote")),
            Map.entry(
                    "admin",
                    Set.of(
                            "core",
                            "wire",
                            "rpc",
                            "disk",
                            "storage",
                            "repair",
                            "volume",
                            "entry",
                            "chunks",
                            "filerclient",
                            "fs",
                            "identity",
                            "sync")),
            Map.entry(
                    "shell",
                    Set.of(
                            "tables",
                            "admin",
                            "repair",
                            "core",
                            "flags",
                            "wire",
                            "rpc",
                            "entry",
                            "chunks",
                            "filerclient",
                            "fs",
                            "remote",
                            "identity",
                            "sync")),
            Map.entry(
                    "console",
                    Set.of(
                            "tables",
                            "flags",
                            "core",
                            "wire",
                            "disk",
                            "http",
                            "rpc",
                            "serving",
                            "entry",
                            "fs",
                            "chunks",
                            "filerclient",
                            "filesystem",
                            "remote",
                            "identity",
                            "s3",
                            "admin",
                            "repair",
                            "sync")),
            Map.entry("migrate", Set.of("core", "admin")),
            Map.entry("csi", Set.of("core", "wire", "disk", "entry", "filerclient", "fs", "mount", "admin")),
            Map.entry("hadoop", Set.of("core", "wire", "client", "entry", "fs", "chunks", "filerclient")),
            Map.entry(
                    "cli",
                    Set.of(
                            "core",
                            "flags",
                            "wire",
                            "disk",
                            "storage",
                            "http",
                            "content",
                            "image",
                            "rpc",
                            "serving",
                            "client",
                            "consensus",
                            "master",
                            "volume",
                            "entry",
                            "fs",
                            "namespace",
                            "filesystem",
                            "filer",
                            "identity",
                            "s3",
                            "webdav",
                            "sftp",
                            "repair",
                            "admin",
                            "shell",
                            "chunks",
                            "filerclient",
                            "remote",
                            "sync",
                            "filerstore",
                            "mount",
                            "migrate",
                            "csi",
                            "console")),
            Map.entry(
                    "cluster",
                    Set.of(
                            "core",
                            "disk",
                            "http",
                            "rpc",
                            "serving",
                            "master",
                            "volume",
                            "filesystem",
                            "filer",
                            "identity",
                            "s3",
                            "wire")),
            Map.entry("nio", Set.of("core", "wire", "client", "entry", "fs", "chunks", "filerclient")),
            Map.entry("clients", Set.of("nio", "client", "filerclient")),
            // This is the only Kelp module on an application's class path.
            Map.entry("embedded", Set.of()),
            Map.entry("junit", Set.of("embedded", "client", "core")));

    @Test
    void modulesUseOnlyAllowedDependencies() {
        Set<String> violations = new TreeSet<>();
        for (JavaClass type : ProductionClasses.ALL) {
            String module = moduleOf(type);
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                String other = moduleOf(dependency.getTargetClass());
                if (other.isEmpty()
                        || other.equals(module)
                        || ALLOWED_DEPENDENCIES.getOrDefault(module, Set.of()).contains(other)) continue;
                violations.add(module + " -> " + other + " in " + dependency.getDescription());
            }
        }
        assertThat(violations)
                .as("forbidden dependencies; move the code to a module that may use both, or invert the dependency"
                        + " with an interface in the lower module")
                .isEmpty();
    }

    @Test
    void filerUsesMasterAndVolumeServerOnlyForClusterWiring() {
        Set<String> violations = new TreeSet<>();
        for (JavaClass type : ProductionClasses.ALL) {
            if (!moduleOf(type).equals("filer") || type.getPackageName().equals("dev.kelpfs.filer.cluster")) continue;
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                if (Set.of("master", "volume").contains(moduleOf(dependency.getTargetClass())))
                    violations.add(dependency.getDescription());
            }
        }
        assertThat(violations).isEmpty();
    }

    /** Source: docs/design/files.md, The file API. */
    @Test
    void adaptersChangeListAndLockFilesOnlyThroughTheFileApi() {
        Set<String> adapters = Set.of("mount", "sftp", "webdav", "hadoop", "nio");
        Set<String> wireCalls = Set.of(
                "conditionally",
                "create",
                "createComplete",
                "update",
                "append",
                "delete",
                "rename",
                "list",
                "lock",
                "write",
                "store");
        Set<String> violations = new TreeSet<>();
        for (JavaClass type : ProductionClasses.ALL) {
            if (!adapters.contains(moduleOf(type))) continue;
            type.getMethodCallsFromSelf().stream()
                    .filter(call ->
                            moduleOf(call.getTargetOwner()).equals("filerclient") && wireCalls.contains(call.getName()))
                    .forEach(call -> violations.add(call.getDescription()));
        }
        assertThat(violations)
                .as("calls that bypass FileApi, OpenFile or FileLocks")
                .isEmpty();
        assertThat(ProductionClasses.ALL.stream().filter(type -> type.isAssignableTo(FileSystemProvider.class)))
                .as("java.nio.file providers; a gateway uses KelpFileSystem.forTransfers")
                .hasSize(1);
    }

    @Test
    void everyModuleIsInTheTable() {
        Set<String> modules = new TreeSet<>();
        ProductionClasses.ALL.forEach(type -> modules.add(moduleOf(type)));

        assertThat(ALLOWED_DEPENDENCIES.keySet())
                .as("declare a new module's allowed dependencies here and in docs/design/modules.md")
                .containsAll(modules);
        assertThat(modules)
                .as("modules found; too few means that this test checks nothing")
                .hasSizeGreaterThan(8);
    }

    @Test
    void packagesHaveNoCycles() {
        List<String> cycles = new ArrayList<>();
        for (String module : ALLOWED_DEPENDENCIES.keySet()) {
            if (!module.equals("wire")) cycles.addAll(PackageCycles.in(ProductionClasses.ALL, "dev.kelpfs." + module));
        }
        assertThat(cycles)
                .as("cyclic package dependencies; one of the packages has more than one responsibility")
                .isEmpty();
    }

    private static String moduleOf(JavaClass type) {
        String[] parts = type.getPackageName().split("\\.");
        return parts.length > 2 && parts[0].equals("dev") && parts[1].equals("kelpfs") ? parts[2] : "";
    }

    @Test
    void adminApiPrintsNothing() {
        Set<String> violations = new TreeSet<>();
        for (JavaClass type : ProductionClasses.ALL) {
            if (!moduleOf(type).equals("admin")) continue;
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                if (dependency.getTargetClass().getName().matches("java.io.Print(Stream|Writer)"))
                    violations.add(dependency.getDescription());
            }
        }
        assertThat(violations).as("return a value, or use a Reporter").isEmpty();
    }
}
