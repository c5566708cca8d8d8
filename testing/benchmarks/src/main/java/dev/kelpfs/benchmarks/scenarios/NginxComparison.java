package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.benchmarks.runner.HttpFiles;
import dev.kelpfs.benchmarks.runner.Options;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Scenario;
import dev.kelpfs.benchmarks.runner.Workload;
import dev.kelpfs.benchmarks.runner.Workspace;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Small files by id against nginx serving plain files, with sendfile, an open file cache and WebDAV uploads. */
final class NginxComparison implements Scenario {
    private static final String SETTINGS = """
            daemon off;
            worker_processes auto;
            pid nginx.pid;
            events { worker_connections 4096; }
            http {
              access_log off;
              sendfile on;
              tcp_nopush on;
              keepalive_requests 100000000;
              open_file_cache max=100000 inactive=60s;
              client_body_temp_path bodies;
              client_body_buffer_size 16k;
              server {
                listen %s;
                root files;
                location / { dav_methods PUT DELETE; create_full_put_path on; }
              }
            }
            """;

    private final Loads loads;
    private final byte[] content = new Seed(1).bytes(1024);

    NginxComparison(Options options) {
        loads = new Loads(options);
    }

    @Override
    public void prepare(Run run) throws Exception {
        Workspace workspace = run.workspace();
        InetSocketAddress nginx = startNginx(workspace);
        Servers.BlobStore store = Servers.separate(workspace);
        TargetFiles targets = new TargetFiles(workspace);
        Path ids = targets.storedIds("ids", store, SmallFiles.FILES_TO_READ, HttpFiles.BINARY, content);
        List<String> paths = targets.freshPaths("", SmallFiles.FILES_TO_READ);
        for (String path : paths) {
            Path file = workspace.resolve("files" + path);
            Files.createDirectories(file.getParent());
            Files.write(file, content);
        }
        Path plain = targets.write("plain", paths);

        // The CPU time of nginx is not recorded, because it is spent in child processes.
        run.eachRound(() -> loads.measure(run, "GET, nginx", Workload.get(nginx, plain)));
        run.eachRound(() -> loads.reads(run, "GET", store.volume(), ids).relativeTo("GET, nginx"));
        run.eachRound(() -> {
            Path fresh = targets.write("fresh", targets.freshPaths("", loads.freshTargets()));
            loads.measure(run, "PUT, nginx", Workload.write(nginx, "PUT", fresh, HttpFiles.BINARY, content));
        });
        run.eachRound(() -> {
            Path fresh = targets.freshIds(store.master(), loads.freshTargets(), "");
            loads.writes(run, "PUT", store.volume(), "PUT", fresh, content).relativeTo("PUT, nginx");
        });
    }

    private static InetSocketAddress startNginx(Workspace workspace) throws IOException, InterruptedException {
        Path nginx = Servers.find("nginx", "/usr/sbin")
                .orElseThrow(
                        () -> new IOException("nginx is not installed (Debian, Ubuntu: apt-get install nginx-light)"));
        InetSocketAddress address = workspace.reserve();
        // When started as root, nginx would otherwise run its workers as a user with no access to the directory.
        String user = System.getProperty("user.name").equals("root") ? "user root;\n" : "";
        Files.writeString(workspace.resolve("nginx.conf"), user + SETTINGS.replace("%s", HttpFiles.hostPort(address)));
        List<String> command =
                List.of(nginx.toString(), "-p", workspace.directory().toString(), "-e", "stderr", "-c", "nginx.conf");
        return workspace
                .listen(ProcessPlan.of("nginx", workspace.directory(), command), address)
                .address();
    }
}
