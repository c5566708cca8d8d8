package dev.kelpfs.shell.volume;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.progress.Progress;
import dev.kelpfs.shell.topology.ClusterTopology;
import dev.kelpfs.wire.volume.ScrubVolumeRequest;
import dev.kelpfs.wire.volume.ScrubVolumeResponse;
import dev.kelpfs.wire.volume.VolumeScrubMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The {@code volume.scrub} command. */
public final class VolumeScrubCommand implements ShellCommand {
    /** Scrub timeout per server. A rate-limited scrub of several terabytes can take days. */
    private static final Duration TIMEOUT = Duration.ofDays(30);

    private static final int MAX_CONCURRENT = 1_000;

    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.text("node", "", "scrub only these volume servers (comma-separated host:port)"),
            Flag.text("volumeId", "", "comma-separated ids of the volumes to scrub"),
            Flag.text("mode", "full", "index reads only the index files; local and full read every record"),
            Flag.toggle(
                    "markBrokenReadonly", false, "mark corrupt volumes as read-only; persists across server restarts"),
            Flag.integer("maxParallelization", 10, "number of servers to scrub in parallel"),
            Flag.toggle("details", false, "print details of each corruption found"),
            CommandRun.FORMAT));

    @Override
    public String name() {
        return "volume.scrub";
    }

    @Override
    public String summary() {
        return "check volumes for corruption";
    }

    @Override
    public String description() {
        return """
                Verifies volumes against their checksums and indexes while they stay online. Fails if a volume is corrupt
                or a server does not finish. The read rate is limited by each server's
                -maintenanceMBps.
                Examples: volume.scrub -details; volume.scrub -node=10.0.0.7:8080 -volumeId=3,7 -markBrokenReadonly""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public boolean needsLock() {
        return true;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        run.rejectArguments();
        boolean json = run.wantsJson();
        long parallelServers = run.flags().integer("maxParallelization");
        if (parallelServers < 1 || parallelServers > MAX_CONCURRENT) {
            throw new CommandException(
                    "-maxParallelization must be between 1 and " + MAX_CONCURRENT + ", got " + parallelServers);
        }
        ScrubVolumeRequest request = ScrubVolumeRequest.newBuilder()
                .setMode(mode(run.flags().text("mode")))
                .setMarkBrokenVolumesReadonly(run.flags().isOn("markBrokenReadonly"))
                .build();
        List<Long> ids = VolumeIdFlags.list(run.flags().text("volumeId"));
        Map<ServerAddress, List<Long>> volumes = Replicas.byServer(
                ClusterTopology.fetch(run.session().masters()), run.flags().text("node"), ids);
        boolean details = run.flags().isOn("details");
        List<ServerScrub> scrubs = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(
                        (int) parallelServers, Thread.ofVirtual().factory());
                Progress progress = run.progress("scrubbing", "servers").withTotal(volumes.size(), 0)) {
            ExecutorCompletionService<ServerScrub> completed = new ExecutorCompletionService<>(threads);
            volumes.forEach(
                    (server, serverVolumes) -> completed.submit(() -> scrub(run, server, serverVolumes, request)));
            try {
                for (int i = 0; i < volumes.size(); i++) {
                    ServerScrub scrub = completed.take().get();
                    scrubs.add(scrub);
                    if (!json) scrub.print(run.out(), details);
                    progress.add(1, 0);
                }
            } catch (InterruptedException e) {
                threads.shutdownNow();
                throw e;
            } catch (ExecutionException e) {
                threads.shutdownNow();
                throw new IllegalStateException("scrub failed with an unexpected error", e.getCause());
            }
        }
        if (json) run.json(scrubs);
        else run.out().println(ServerScrub.total(scrubs));
        List<String> problems = scrubs.stream().flatMap(ServerScrub::problems).toList();
        if (!problems.isEmpty()) throw new CommandException(String.join("; ", problems));
    }

    private static VolumeScrubMode mode(String text) throws CommandException {
        return switch (text) {
            case "index" -> VolumeScrubMode.INDEX;
            case "local" -> VolumeScrubMode.LOCAL;
            case "full" -> VolumeScrubMode.FULL;
            default -> throw new CommandException("-mode must be index, local or full, got \"" + text + "\"");
        };
    }

    private static ServerScrub scrub(
            CommandRun run, ServerAddress server, List<Long> volumes, ScrubVolumeRequest request) {
        if (!run.holdsLock()) return ServerScrub.failed(server, run.lockLost());
        ScrubVolumeRequest.Builder serverRequest = request.toBuilder();
        volumes.forEach(id -> serverRequest.addVolumeIds((int) (long) id));
        try {
            ScrubVolumeResponse response = run.session()
                    .volumeServers()
                    .send("scrub", server, TIMEOUT, stub -> stub.scrubVolume(serverRequest.build()));
            return ServerScrub.of(server, response);
        } catch (ServerCallException e) {
            return ServerScrub.failed(server, String.valueOf(e.getMessage()));
        }
    }
}
