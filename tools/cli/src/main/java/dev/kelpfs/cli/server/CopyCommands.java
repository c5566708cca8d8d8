package dev.kelpfs.cli.server;

import dev.kelpfs.admin.files.RecoveryClient;
import dev.kelpfs.cli.command.ClusterAccess;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.Signals;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filer.StoreMigration;
import dev.kelpfs.filer.copy.MetadataCopy;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.rpc.RpcChannels;
import java.io.IOException;
import java.time.Duration;

/** Runs the metadata copy of {@code filer.migrate} and {@code filer.meta.backup}. */
final class CopyCommands {
    /** How long a stopping command may take to copy the remaining changes. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    /** What a command does with the copy. */
    @FunctionalInterface
    interface Work {
        boolean run(MetadataCopy copy) throws IOException;
    }

    private CopyCommands() {}

    /** Returns the value of {@code -filer}. */
    static ServerAddress filer(Invocation invocation) throws InvalidArgumentsException {
        return invocation.flags().parse("filer", ServerAddress::parse, InvalidArgumentsException::new);
    }

    /** Opens the target store, and returns the result of the work once the store is closed. */
    static boolean run(Invocation invocation, ToolRun tool, FilerClient source, StoreMigration.Target target, Work work)
            throws IOException, InvalidArgumentsException {
        ProcessContext context = invocation.context();
        try (RpcChannels channels = ClusterAccess.channels(tool.tls());
                StoreMigration migration = StoreMigration.open(
                        source,
                        channels.to(filer(invocation)),
                        target,
                        new StoreMigration.Environment(
                                context.disk().get(),
                                context.clock(),
                                context.ticker(),
                                context.random().get()))) {
            RecoveryClient.copyWarning(channels, filer(invocation)).ifPresent(context.err()::println);
            return work.run(migration.copy());
        }
    }

    /**
     * Follows the filer until the process is told to stop, and then copies the remaining changes.
     *
     * @return whether the copy has every change that the filer acknowledged before the stop
     */
    static boolean follow(ProcessContext context, ToolRun tool, MetadataCopy copy) throws IOException {
        Signals signals = context.signals();
        signals.install(() -> {});
        Thread follower = Thread.currentThread();
        Thread watcher = Thread.ofVirtual().start(() -> {
            try {
                signals.awaitStop();
                copy.stop();
                context.ticker().sleep(STOP_TIMEOUT);
                follower.interrupt();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        try {
            copy.follow(tool::printMessage);
            return finish(tool, copy);
        } finally {
            watcher.interrupt();
            awaitEnd(watcher);
        }
    }

    private static boolean finish(ToolRun tool, MetadataCopy copy) {
        try {
            copy.finish();
            return true;
        } catch (IOException e) {
            tool.printMessage("stopped before all changes were copied (" + e.getMessage() + "); the next run resumes");
            return false;
        }
    }

    /** Waits for the watcher and clears its interrupt, which would otherwise abort closing the store. */
    private static void awaitEnd(Thread watcher) {
        try {
            watcher.join();
        } catch (InterruptedException _) {
            awaitEnd(watcher);
        }
        Thread.interrupted();
    }
}
