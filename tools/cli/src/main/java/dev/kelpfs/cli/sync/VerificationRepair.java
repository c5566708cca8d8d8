package dev.kelpfs.cli.sync;

import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.sync.cluster.ClusterRepair;
import dev.kelpfs.sync.cluster.ClusterRepair.Item;
import dev.kelpfs.sync.cluster.ClusterSync;
import dev.kelpfs.sync.cluster.ClusterSync.Limits;
import dev.kelpfs.sync.cluster.Difference;
import dev.kelpfs.sync.cluster.Difference.Kind;
import dev.kelpfs.sync.cluster.Verification.Side;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Implements the {@code -repair} option of {@code weed filer.sync.verify}. */
final class VerificationRepair {
    /** Maximum number of paths repaired per run, to bound memory use. */
    static final int MAX_PATHS = 100_000;

    private static final Limits LIMITS = new Limits(32, 32, 0);

    private final Invocation invocation;
    private final ToolRun tool;
    private final Side a;
    private final Side b;

    VerificationRepair(Invocation invocation, ToolRun tool, Side a, Side b) {
        this.invocation = invocation;
        this.tool = tool;
        this.a = a;
        this.b = b;
    }

    void repair(List<Difference> differences) throws IOException {
        ProcessContext context = invocation.context();
        List<Item> items = differences.stream().map(this::item).toList();
        boolean isBidirectional = !invocation.flags().isOn("isActivePassive");
        tool.printMessage("repairing " + items.size() + " paths"
                + (items.size() == MAX_PATHS ? "; run again to repair the rest" : ""));
        try (ClusterRepair repair = ClusterRepair.open(
                side("a", a),
                side("b", b),
                isBidirectional,
                items,
                LIMITS,
                context.clock(),
                context.ticker(),
                (path, reason) -> tool.printMessage("failed to repair " + path + ": " + reason.getMessage()))) {
            repair.repair(items);
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted while repairing");
        }
    }

    private Item item(Difference difference) {
        boolean isPathOfB = difference.kind() == Kind.ONLY_IN_B;
        String path = isPathOfB
                ? directoryPrefix(a)
                        + difference.path().substring(directoryPrefix(b).length())
                : difference.path();
        return new Item(path, difference.a(), difference.b());
    }

    private static String directoryPrefix(Side side) {
        return side.directory().endsWith("/") ? side.directory() : side.directory() + "/";
    }

    private ClusterSync.Side side(String flag, Side side) {
        return new ClusterSync.Side(
                invocation.flags().text(flag), side.filer(), side.directory(), List.of(), true, Optional.empty());
    }
}
