package dev.kelpfs.shell.cluster;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;

/** The {@code cluster.forget} command, a Kelp extension: SeaweedFS masters do not track servers that are down. */
public final class ClusterForgetCommand {
    public static final ShellCommand COMMAND = ShellCommand.named(
                    "cluster.forget", "permanently remove a volume server or filer from the cluster")
            .description("""
                Removes a decommissioned volume server and its volume locations from the masters; cluster.check fails until
                this is done. Rejected while the server is connected and, without -force, while it responds or holds a volume
                that has no replica on a live server. If the server comes back, it rejoins with its volumes.
                With -missing, removes only the volumes that the server no longer reports, e.g. after a disk failure.
                With -filer, removes a filer whose metadata is permanently lost. Until then, the masters assume that
                unreferenced data may belong to it: volume.fsck deletes no orphans, and collection.delete is rejected.
                To remove one member of a group that still has its metadata, use cluster.filers -forget.
                Examples: cluster.forget -node=10.0.0.7:8080; cluster.forget -missing -node=10.0.0.7:8080;
                cluster.forget -filer=10.0.0.8:8888""")
            .flags(
                    Flag.text("node", "", "volume server to remove, as host:port shown by cluster.ps"),
                    Flag.text("filer", "", "filer to remove, as host:port shown by cluster.ps"),
                    Flag.toggle(
                            "force",
                            false,
                            "remove the server even if it responds or holds the only replica of a volume"),
                    Flag.toggle("missing", false, "remove only the server's missing volumes; the server may be online"))
            .runs(ClusterForgetCommand::run);

    private ClusterForgetCommand() {}

    private static void run(CommandRun run) throws CommandException, ServerCallException {
        String filer = run.flags().text("filer");
        if (!filer.isEmpty()) {
            if (run.flags().isExplicitlySet("node"))
                throw new CommandException("-node and -filer are mutually exclusive");
            run.admin().masters().forgetFiler(filer);
            run.out().println("removed filer " + filer);
            return;
        }
        String server = run.required("node");
        if (run.flags().isOn("missing")) {
            int missing = run.admin().masters().forgetMissing(server);
            run.out()
                    .println("removed " + missing + (missing == 1 ? " missing volume" : " missing volumes") + " of "
                            + server);
            return;
        }
        int volumes = run.admin().masters().forget(server, run.flags().isOn("force"));
        run.out()
                .println("removed volume server " + server + " and its " + volumes
                        + (volumes == 1 ? " volume" : " volumes"));
    }
}
