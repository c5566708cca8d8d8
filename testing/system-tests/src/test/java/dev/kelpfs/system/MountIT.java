package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs ordinary applications on a filer mounted through the local kernel. */
@ExtendWith(TestDirectories.class)
class MountIT {
    private static final String SOURCES = """
            git init -q sources && cd sources && mkdir lib
            for i in 1 2 3 4 5 6 7 8; do echo "int part$i(void) { return $i; }" > lib/part$i.c; done
            echo 'int part8(void); int main(void) { return part8() - 8; }' > main.c
            printf 'program: main.o lib/part8.o\\n\\tcc -o $@ $^\\n' > Makefile
            git add -A && git -c user.name=test -c user.email=test@localhost commit -qm first
            """;

    /**
     * Modifies a file repeatedly while another process uses it. After each close, the next access must see the change.
     */
    private static final String RACES = """
            sub size { open(my $in, '<', $_[0]) or die "$_[0]: $!"; my $size = -s $in; close $in; return $size; }
            sub content { open(my $in, '<', $_[0]) or die "$_[0]: $!"; local $/; return length(<$in> // ''); }
            sub append { open(my $out, '>>', $_[0]) or die $!; syswrite($out, 'x') or die $!; close($out) or die $! }
            my @cases = (
                ['cut', sub { truncate($_[0], $_[1]) or die $! }, \\&size],
                ['looked-at', \\&append, sub { -s $_[0] }],
                ['read', \\&append, \\&content],
                ['opened-to-append', \\&append, sub { open(my $out, '>>', $_[0]) or die $!; close $out }]);
            for my $case (@cases) {
                my ($file, $change, $other) = @$case;
                open(my $new, '>', $file) or die $!; close $new;
                my $pid = fork;
                if (!$pid) { $other->($file) while getppid() != 1; exit }
                for my $i (1 .. 60) {
                    $change->($file, $i);
                    my @seen = (-s $file, size($file), content($file));
                    print "$file has $i bytes, seen were @seen\\n" if grep { $_ != $i } @seen;
                }
                kill 9, $pid;
                waitpid $pid, 0;
            }
            """;

    @Test
    void applicationsWork(TestDirectory directory, TestDirectory data) throws Exception {
        Optional<String> missing = MountedDirectory.missing("git", "make", "cc", "rsync", "flock", "perl");
        assumeTrue(missing.isEmpty(), () -> missing.orElseThrow() + " is not available");
        try (HttpFiles http = new HttpFiles();
                WeedServer server = new WeedServer(data, http).withFiler().start();
                MountedDirectory mount = MountedDirectory.start("mounted", directory, server)) {
            mount.run("cd .. && " + SOURCES);
            mount.run(
                    "git clone -q ../sources clone && cd clone && make && ./program && git status --porcelain | grep -q program");
            mount.run("rsync -a ../sources/ copy && diff -r ../sources copy");
            assertThat(new FilerTree(http, server.filer()).content("/copy/lib/part3.c"))
                    .isEqualTo("int part3(void) { return 3; }\n");
            Files.writeString(directory.resolve("races.pl"), RACES);
            assertThat(mount.run("perl ../races.pl")).isEmpty();
            verifyUnlinkedOpenFileIsFreed(mount, server, http);
            try (MountedDirectory other = MountedDirectory.start("other", directory, server)) {
                verifyConcurrentCreates(mount);
                verifyConcurrentAppends(mount);
                verifyWritesFollowRemoteRename(mount);
                verifyExclusiveCreate(mount);
                verifyNewFileIsFoundAfterAFailedLookup(mount);
                verifyLockAcrossMounts(mount);
                other.process().kill();
            }
            // The killed process has left a stale mount point.
            try (MountedDirectory again = MountedDirectory.start("other", directory, server)) {
                assertThat(again.run("wc -l < log").strip()).isEqualTo("40");
                again.stop();
            }
            mount.stop();
        }
    }

    /**
     * A shell has its working directory and open files in the mount when the mount process is killed, and keeps using
     * them. It closes one file and truncates it by path, and deletes the other, whose data is freed on close.
     */
    @Test
    void killedMountRecovers(TestDirectory directory, TestDirectory data) throws Exception {
        Optional<String> missing = MountedDirectory.missing("perl");
        assumeTrue(missing.isEmpty(), () -> missing.orElseThrow() + " is not available");
        assumeKernelResendsRequests();
        Path cache = directory.resolve("cache");
        try (HttpFiles http = new HttpFiles();
                WeedServer server = new WeedServer(data, http).withFiler().start();
                MountedDirectory mount =
                        MountedDirectory.start("mounted", directory, server, "-cacheDirWrite=" + cache)) {
            mount.run("mkdir -p work/inner && seq 9000 > work/lines && seq 9000 > work/cut");
            String chunk = http.get(server.filer() + "/work/lines?metadata=true")
                    .json()
                    .path("chunks")
                    .path(0)
                    .path("file_id")
                    .asString();
            assertThat(http.get(server.volume() + "/" + chunk).status()).isEqualTo(200);
            String output = mount.run(
                    "cd work/inner && exec 3< ../lines 4< ../cut && until grep -qs lines " + cache + "/*.nodes"
                            + " && grep -qs cut " + cache + "/*.nodes; do sleep 0.1; done"
                            + " && kill -9 " + mount.process().pid()
                            + " && ls .. && tail -n 1 <&3 && echo new > made && cat ../inner/made"
                            + " && exec 4<&- && perl -e 'truncate(\"../cut\", 4) or die' && rm ../lines && tail -n 1 ../inner/made");
            assertThat(output.lines()).containsExactly("cut", "inner", "lines", "9000", "new", "new");
            assertThat(new FilerTree(http, server.filer()).content("/work/cut"))
                    .as("committed without a later close")
                    .isEqualTo("1\n2\n");
            Await.until(
                    "the deleted file's data is freed",
                    Await.MAX_TIMEOUT,
                    () -> http.get(server.volume() + "/" + chunk).status() == 404);
            mount.run("cd .. && { umount -l mounted || fusermount3 -uz mounted; }");
            Await.until(
                    "the replacement process exits",
                    Await.MAX_TIMEOUT,
                    () -> ProcessHandle.allProcesses()
                            .noneMatch(
                                    each -> each.info().commandLine().orElse("").contains(cache.toString())));
        }
    }

    /**
     * Replaces the mount process, the keeper and the mount process again, as an upgrade of the CSI driver does, while a
     * shell appends to a file that it keeps open. Source: docs/mount.md, Replacing the mount process.
     */
    @Test
    void openFileSurvivesReplacementOfMountAndKeeper(TestDirectory directory, TestDirectory data, @TempDir Path sockets)
            throws Exception {
        Optional<String> missing = MountedDirectory.missing();
        assumeTrue(missing.isEmpty(), () -> missing.orElseThrow() + " is not available");
        assumeKernelResendsRequests();
        Path progress = Files.createFile(directory.resolve("progress"));
        List<String> append = List.of("sh", "-ec", """
                exec 3>> mounted/log
                until test -e stop; do n=$((${n:-0} + 1)); echo $n >&3; echo $n >> progress; sleep 0.05; done
                exec 3>&-""");
        try (HttpFiles http = new HttpFiles();
                WeedServer server = new WeedServer(data, http).withFiler().start();
                KeptMount mount = new KeptMount(directory, server, sockets)) {
            FilerTree tree = new FilerTree(http, server.filer());
            tree.put(KeptMount.BUCKET + "/log", "");
            mount.start();
            assertThat(mount.run("df -Pk . | awk 'END { print $2 }'").strip())
                    .as("the size in KiB")
                    .isEqualTo("16384");
            // If the test fails, the shell exits when the mount ends.
            ManagedProcess writer = ManagedProcess.start(ProcessPlan.of("writer", directory.path(), append));

            awaitGrowth(progress, writer);
            mount.replaceMount();
            awaitGrowth(progress, writer);
            mount.replaceKeeper();
            mount.replaceMount();
            awaitGrowth(progress, writer);
            Files.createFile(directory.resolve("stop"));

            assertThat(writer.awaitExit(Await.MAX_TIMEOUT))
                    .as(writer.log()::tail)
                    .isZero();
            String written = Files.readString(progress);
            assertThat(mount.run("cat log")).isEqualTo(written);
            assertThat(tree.content(KeptMount.BUCKET + "/log")).isEqualTo(written);
        }
    }

    private static void awaitGrowth(Path progress, ManagedProcess writer) throws Exception {
        long before = Files.size(progress);
        writer.awaitUntil("the shell appends lines", Await.MAX_TIMEOUT, () -> Files.size(progress) > before + 8);
    }

    private static void assumeKernelResendsRequests() {
        String[] kernel = System.getProperty("os.version").split("[^0-9]+");
        boolean isNew = Integer.parseInt(kernel[0]) > 6 || kernel[0].equals("6") && Integer.parseInt(kernel[1]) >= 9;
        assumeTrue(isNew, "open files survive a restart of the mount process only on Linux 6.9 or later");
    }

    private static void verifyUnlinkedOpenFileIsFreed(MountedDirectory mount, WeedServer server, HttpFiles http)
            throws Exception {
        mount.run("seq 90000 > deleted");
        String chunk = http.get(server.filer() + "/deleted?metadata=true")
                .json()
                .path("chunks")
                .path(0)
                .path("file_id")
                .asString();
        assertThat(mount.run("exec 3< deleted && rm deleted && tail -n 1 <&3").strip())
                .isEqualTo("90000");
        Await.until(
                "the file's data is freed",
                Await.MAX_TIMEOUT,
                () -> http.get(server.volume() + "/" + chunk).status() == 404);
    }

    /** Each mount is notified of the other's entries while it looks up and creates its own. */
    private static void verifyConcurrentCreates(MountedDirectory mount) throws Exception {
        mount.run("""
                mkdir full
                fill() { for i in $(seq 100); do echo $i > ../$1/full/$1$i; test -e ../$1/full/$2$i || continue; done; }
                fill mounted other & fill other mounted & wait""");
        assertThat(mount.run("ls full").lines()).hasSize(200);
    }

    private static void verifyConcurrentAppends(MountedDirectory mount) throws Exception {
        mount.run("""
                append() { for i in $(seq 20); do echo "$1 $i" >> ../$1/log; done; }
                append mounted & append other & wait""");
        assertThat(mount.run("sort log | uniq").lines()).hasSize(40);
    }

    private static void verifyWritesFollowRemoteRename(MountedDirectory mount) throws Exception {
        String output = mount.run("""
                for i in $(seq 10); do
                  exec 4>> moved; echo one >&4
                  mv ../other/moved ../other/away$i; echo new > ../other/moved
                  test $((i % 2)) = 0 || cat moved > /dev/null
                  echo two >&4; exec 4>&-
                  cat away$i moved; rm moved
                done
                exec 4>> moved; mkdir -p ../other/unknown/here; mv ../other/moved ../other/unknown/here/
                echo three >&4
                until perl -MIO::Handle -e 'open(my $f, ">>&=", 4) or die; exit !$f->sync'; do sleep 0.1; done
                exec 4>&-; cat unknown/here/moved""");
        assertThat(output).isEqualTo("one\ntwo\nnew\n".repeat(10) + "three\n");
    }

    /** Each mount increments a counter, which loses updates if both hold the lock at the same time. */
    private static void verifyLockAcrossMounts(MountedDirectory mount) throws Exception {
        mount.run("""
                echo 0 > count
                add() { for i in $(seq 10); do flock ../$1/count sh -c "echo \\$((\\$(cat ../$1/count) + 1)) > ../$1/count"; done; }
                add mounted & add other & wait""");
        assertThat(mount.run("cat count").strip()).isEqualTo("20");
    }

    private static void verifyNewFileIsFoundAfterAFailedLookup(MountedDirectory mount) throws Exception {
        String missed = mount.run("""
                mkdir new
                for i in $(seq 50); do test -e new/$i || : > ../other/new/$i; test -e new/$i || echo $i; done""");
        assertThat(missed).isEmpty();
    }

    private static void verifyExclusiveCreate(MountedDirectory mount) throws Exception {
        String winners = mount.run("""
                create() { for i in $(seq 10); do (set -C; echo "$1" > ../$1/first$i) 2>/dev/null && echo $i; done; true; }
                create mounted & create other & wait""");
        assertThat(winners.lines()).hasSize(10).doesNotHaveDuplicates();
    }
}
