package dev.kelpfs.shell.volume;

import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.client.MasterRpc;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.client.VolumeServerRpc;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.topology.ClusterTopology;
import dev.kelpfs.shell.volume.Replicas.Replica;
import dev.kelpfs.wire.volume.VolumeMarkReadonlyRequest;
import dev.kelpfs.wire.volume.VolumeMarkWritableRequest;
import dev.kelpfs.wire.volume.VolumeStatusRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The {@code volume.mark} command. */
public final class VolumeMarkCommand implements ShellCommand {
    private static final String UNNAMED = "_default";

    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.text("node", "", "volume server, host:port"),
            Flag.text("volumeId", "", "volume id"),
            Flag.text(
                    "collection",
                    "",
                    "mark all replicas in this collection, instead of -node and -volumeId;"
                            + " use _default for the unnamed collection"),
            Flag.toggle("writable", false, "mark as writable"),
            Flag.toggle("readonly", false, "mark as read-only, rejecting deletions too"),
            Flag.toggle("readonlyCanDelete", false, "mark as read-only, but allow deletions")));

    private enum Mark {
        WRITABLE("writable"),
        READONLY("readonly"),
        READONLY_CAN_DELETE("readonlyCanDelete");

        private final String flag;

        Mark(String flag) {
            this.flag = flag;
        }
    }

    @Override
    public String name() {
        return "volume.mark";
    }

    @Override
    public String summary() {
        return "mark volumes as read-only or writable";
    }

    @Override
    public String description() {
        return """
                Marks one replica of a volume, or all replicas in a collection. The setting persists across server
                restarts. Replicas that cannot be marked are reported at the end and do not stop the others.
                Examples: volume.mark -node=10.0.0.7:8080 -volumeId=3 -readonly; volume.mark -collection=pics -writable""";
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
    public void run(CommandRun run) throws CommandException, ServerCallException {
        run.rejectArguments();
        Mark mark = mark(run);
        List<Replica> replicas =
                replicas(run, ClusterTopology.fetch(run.session().masters()));
        List<String> failures = new ArrayList<>();
        int marked = 0;
        for (Replica replica : replicas) {
            if (!run.holdsLock()) {
                failures.add(run.lockLost());
                break;
            }
            try {
                mark(run.session().volumeServers(), replica, mark);
                marked++;
                run.out().println("volume " + replica.volume() + " on " + replica.server() + " is now " + mark.flag);
            } catch (ServerCallException | CommandException e) {
                failures.add(e.getMessage());
            }
        }
        if (!failures.isEmpty()) {
            throw new CommandException("failed to mark " + (replicas.size() - marked) + " of " + replicas.size()
                    + " replicas: " + String.join("; ", failures));
        }
    }

    private static Mark mark(CommandRun run) throws CommandException {
        List<Mark> selected = Stream.of(Mark.values())
                .filter(mark -> run.flags().isOn(mark.flag))
                .toList();
        if (selected.size() != 1)
            throw new CommandException("specify exactly one of -writable, -readonly and -readonlyCanDelete");
        return selected.getFirst();
    }

    private static List<Replica> replicas(CommandRun run, ClusterTopology topology) throws CommandException {
        String collection = run.flags().text("collection");
        boolean single = !run.flags().text("node").isEmpty()
                || !run.flags().text("volumeId").isEmpty();
        if (single == !collection.isEmpty())
            throw new CommandException("specify either -node and -volumeId, or -collection");
        if (single)
            return List.of(Replicas.on(topology, run.required("node"), VolumeIdFlags.parse(run.required("volumeId"))));
        List<Replica> replicas = Replicas.ofCollection(topology, collection.equals(UNNAMED) ? "" : collection);
        if (replicas.isEmpty()) throw new CommandException("collection " + collection + " has no volumes");
        return replicas;
    }

    private static void mark(VolumeServerRpc servers, Replica replica, Mark mark)
            throws ServerCallException, CommandException {
        String operation = "marking volume " + replica.volume();
        int id = (int) replica.volume();
        servers.send(operation, replica.server(), MasterRpc.SHORT_TIMEOUT, stub -> switch (mark) {
            case WRITABLE ->
                stub.volumeMarkWritable(
                        VolumeMarkWritableRequest.newBuilder().setVolumeId(id).build());
            case READONLY, READONLY_CAN_DELETE ->
                stub.volumeMarkReadonly(VolumeMarkReadonlyRequest.newBuilder()
                        .setVolumeId(id)
                        .setPersist(true)
                        .setCanDelete(mark == Mark.READONLY_CAN_DELETE)
                        .build());
        });
        boolean readOnly = servers.send(
                        "status request for volume " + replica.volume(),
                        replica.server(),
                        MasterRpc.SHORT_TIMEOUT,
                        stub -> stub.volumeStatus(
                                VolumeStatusRequest.newBuilder().setVolumeId(id).build()))
                .getIsReadOnly();
        if (readOnly == (mark == Mark.WRITABLE)) {
            throw new CommandException(
                    "volume " + replica.volume() + " on " + replica.server() + " was marked but is still "
                            + (readOnly
                                    ? "read-only: its disk is low on space, or a scrub found corruption; see the server log"
                                    : "writable"));
        }
    }
}
