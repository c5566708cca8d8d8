package dev.kelpfs.sync.cluster;

import dev.kelpfs.client.Placement;
import dev.kelpfs.sync.cluster.ClusterSync.Side;
import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.sync.follow.Scope;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The source, target and directories of one replication direction.
 *
 * @param scope the replicated directory at the source
 * @param target the corresponding directory at the target
 * @param sourceSignature the signature of the source's metadata store
 * @param targetSignature the signature of the target's metadata store
 * @param appliesDeletions whether deletions at the source are applied to the target
 * @param placement where the target stores data; empty fields follow its path rules
 */
record Direction(
        String name,
        Scope scope,
        Scope target,
        int sourceSignature,
        int targetSignature,
        boolean appliesDeletions,
        Placement placement) {
    String targetPath(String sourcePath) {
        return scope.pathBelow(target.directory(), sourcePath);
    }

    /** Returns the direction from one side to the other, whose filers are asked for their settings. */
    static Direction of(Side from, Side to) throws IOException {
        return new Direction(
                from.name() + " -> " + to.name(),
                Scope.of(from.filer(), from.directory(), from.excluded()),
                Scope.of(to.filer(), to.directory(), to.excluded()),
                from.filer().configuration().getSignature(),
                to.filer().configuration().getSignature(),
                to.appliesDeletions(),
                Placement.DEFAULT);
    }

    Direction placing(Placement other) {
        return new Direction(name, scope, target, sourceSignature, targetSignature, appliesDeletions, other);
    }

    /** Returns the signatures to attach to a change when it is applied at the target. */
    List<Integer> signatures(Change change) {
        if (change.signatures().contains(sourceSignature)) return change.signatures();
        List<Integer> all = new ArrayList<>(change.signatures());
        all.add(sourceSignature);
        return all;
    }
}
