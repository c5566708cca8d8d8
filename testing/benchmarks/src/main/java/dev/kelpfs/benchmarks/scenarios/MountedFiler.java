package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.benchmarks.runner.Endpoint;
import dev.kelpfs.benchmarks.runner.Figure;
import dev.kelpfs.benchmarks.runner.Options;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Scenario;
import dev.kelpfs.benchmarks.runner.Workspace;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/** Applications on a FUSE mount against HTTP and the local disk, and a large file over WebDAV and SFTP. */
final class MountedFiler implements Scenario {
    private static final int FILES_PER_DIRECTORY = 100;
    private static final double MIN_LARGE_RATIO = 0.8;

    /** The mount has other inode numbers and change times than the local copy, so git must not compare them. */
    private static final String GIT =
            "git --no-optional-locks -c core.checkStat=minimal -c core.trustctime=false --git-dir=tree.git --work-tree=";

    private final List<String> parts;
    private final int treeFiles;
    private final int smallFiles;
    private final int mebibytes;
    private final int names;
    private final byte[] content = new Seed(1).bytes(1024);

    MountedFiler(Options options) {
        parts = options.only("tree", "small", "large", "names");
        treeFiles = options.number("tree", 50_000, 1, 10_000_000);
        smallFiles = options.number("files", 20_000, 1, 10_000_000);
        mebibytes = options.number("mib", 1024, 1, 100_000);
        names = options.number("names", 1_000_000, 1, 100_000_000);
    }

    @Override
    public void prepare(Run run) throws Exception {
        if (!Files.isWritable(Path.of("/dev/fuse"))) {
            System.out.println("skipped: /dev/fuse is missing or not accessible to this user");
            return;
        }
        Workspace workspace = run.workspace();
        workspace.shell("ssh-keygen -q -t rsa -b 2048 -N '' -C '' -f key");
        Files.writeString(
                workspace.resolve("users.json"),
                "[{\"Username\": \"bench\", \"PublicKeys\": [\""
                        + Files.readString(workspace.resolve("key.pub")).strip()
                        + "\"], \"HomeDir\": \"/sftp\", \"Uid\": 0, \"Gid\": 0}]");
        InetSocketAddress filerPort = workspace.reserve();
        InetSocketAddress webdav = workspace.reserve();
        InetSocketAddress sftp = workspace.reserve();
        Servers.BlobStore store = Servers.combined(
                workspace,
                "-filer",
                "-filer.port=" + filerPort.getPort(),
                "-webdav",
                "-webdav.port=" + webdav.getPort(),
                "-sftp",
                "-sftp.port=" + sftp.getPort(),
                "-sftp.userStoreFile=users.json");
        Endpoint filer = store.awaitOpen(filerPort);
        mount(workspace, filer, "writer");
        if (parts.contains("tree")) addTree(run, filer);
        if (parts.contains("small")) addSmallFiles(run, filer);
        if (parts.contains("large")) addLargeFile(run, filer, store.awaitOpen(webdav), store.awaitOpen(sftp));
        if (parts.contains("names")) run.afterRounds(() -> manyEntries(run, filer));
    }

    private static ManagedProcess mount(Workspace workspace, Endpoint filer, String name) throws InterruptedException {
        // The process is killed first, which leaves a dead mount point behind.
        workspace.own(() -> workspace.shell("umount -l " + name + " || fusermount3 -uz " + name + " || true"));
        ManagedProcess mount = workspace.start(workspace.weed(
                name, "mount", "-filer=" + filer.hostPort(), "-dir=" + workspace.resolve(name), "-dirAutoCreate"));
        // A mount waits for its filer to return, which would block the applications indefinitely.
        ProcessHandle.of(filer.process().pid())
                .ifPresent(server -> server.onExit().thenRun(mount::close));
        mount.awaitLine(Pattern.compile("is mounted at"), Workspace.STARTUP_TIMEOUT);
        return mount;
    }

    private static String name(int number) {
        return "/d" + number / FILES_PER_DIRECTORY + "/f" + number;
    }

    private void writeLocal(Workspace workspace, String root, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            Path file = workspace.resolve(root + name(i));
            Files.createDirectories(file.getParent());
            Files.write(file, content);
        }
    }

    private void addTree(Run run, Endpoint filer) throws Exception {
        Workspace workspace = run.workspace();
        Run.inParallel(treeFiles, i -> workspace.http().put(filer.address(), "/tree" + name(i), content));
        writeLocal(workspace, "tree", treeFiles);
        // List the tree first, to cache the timestamps that git needs to be equal.
        workspace.shell("du -s writer/tree");
        for (int i = 0; i < treeFiles; i++)
            Files.setLastModifiedTime(
                    workspace.resolve("tree" + name(i)),
                    Files.getLastModifiedTime(workspace.resolve("writer/tree" + name(i))));
        workspace.shell(
                "git init -q --bare tree.git; " + GIT + "tree add -A; " + GIT + "writer/tree diff-files --quiet");
        run.eachRound(() -> {
            run.time("git status, local", () -> workspace.shell(GIT + "tree status"));
            run.time("git status, mount", () -> workspace.shell(GIT + "writer/tree status"))
                    .relativeTo("git status, local")
                    .atMost(3);
            run.time("du, local", () -> workspace.shell("du -s tree"));
            run.time("du, mount", () -> workspace.shell("du -s writer/tree"))
                    .relativeTo("du, local")
                    .atMost(3);
        });
    }

    private void addSmallFiles(Run run, Endpoint filer) throws Exception {
        Workspace workspace = run.workspace();
        writeLocal(workspace, "local", smallFiles);
        workspace.shell("tar cf small.tar local");
        AtomicInteger rounds = new AtomicInteger();
        run.eachRound(() -> {
            int round = rounds.incrementAndGet();
            run.time("small files by PUT", () -> {
                for (int i = 0; i < smallFiles; i++)
                    workspace.http().put(filer.address(), "/put-" + round + name(i), content);
            });
            String tree = "writer/unpacked-" + round;
            run.time("small files by tar", () -> workspace.shell("mkdir " + tree + "; tar xf small.tar -C " + tree))
                    .relativeTo("small files by PUT")
                    .atMost(1.5);
        });
    }

    private void addLargeFile(Run run, Endpoint filer, Endpoint webdav, Endpoint sftp) throws Exception {
        Workspace workspace = run.workspace();
        // Read through a different mount to bypass the kernel's cache.
        mount(workspace, filer, "reader");
        writeLarge(workspace.resolve("large"));
        long bytes = (long) mebibytes << 20;
        String client =
                " | sftp -q -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR -i key -b - -P "
                        + sftp.address().getPort() + " bench@" + Workspace.HOST;
        run.eachRound(() -> {
            LargeTransfer.put(run, "PUT", filer, "/large", mebibytes);
            List<Figure> writes = List.of(
                    run.throughput("write, mount", bytes, () -> writeLarge(workspace.resolve("writer/written"))),
                    LargeTransfer.put(run, "write, WebDAV", webdav, "/dav", mebibytes),
                    run.throughput("write, SFTP", bytes, () -> workspace.shell("echo put large" + client)));
            for (Figure write : writes) write.relativeTo("PUT").atLeast(MIN_LARGE_RATIO);
            LargeTransfer.get(run, "GET", filer, "/large", mebibytes);
            List<Figure> reads = List.of(
                    run.throughput("read, mount", bytes, () -> readLarge(workspace.resolve("reader/written"))),
                    LargeTransfer.get(run, "read, WebDAV", webdav, "/dav", mebibytes),
                    run.throughput("read, SFTP", bytes, () -> workspace.shell("echo get large /dev/null" + client)));
            for (Figure read : reads) read.relativeTo("GET").atLeast(MIN_LARGE_RATIO);
            Files.delete(workspace.resolve("writer/written"));
        });
    }

    private void writeLarge(Path file) throws IOException {
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            LargeTransfer.writeContent(out, mebibytes);
        }
    }

    private void readLarge(Path file) throws IOException {
        ByteBuffer window = ByteBuffer.allocateDirect(1 << 20);
        long bytes = 0;
        try (FileChannel in = FileChannel.open(file)) {
            while (in.read(window.clear()) >= 0) bytes += window.position();
        }
        if (bytes != (long) mebibytes << 20)
            throw new IOException("expected " + mebibytes + " MiB, got " + bytes + " bytes");
    }

    private void manyEntries(Run run, Endpoint filer) throws Exception {
        try (FilerClient client = FilerClient.connect(FilerClientOptions.of(ServerAddress.parse(filer.hostPort())))) {
            Run.inParallel(
                    names,
                    i -> client.create(CreateEntryRequest.newBuilder()
                            .setDirectory("/names/d" + i / 1000)
                            .setEntry(Entry.newBuilder()
                                    .setName("file" + i)
                                    .setAttributes(FuseAttributes.newBuilder().setFileMode(0644)))
                            .build()));
        }
        ManagedProcess mount = mount(run.workspace(), filer, "fresh");
        run.megabytes("mount memory at first", mount.status().residentBytes());
        run.time(
                names + " entries scanned",
                () -> run.workspace().shell("test $(du -a fresh/names | wc -l) -gt " + names));
        run.megabytes("mount memory after the scan", mount.status().residentBytes())
                .atMost(300);
    }
}
