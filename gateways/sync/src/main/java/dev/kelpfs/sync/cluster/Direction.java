package dev.kelpfs.sync.cluster;

import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.sync.follow.Scope;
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
 */
record Direction(
        String name, Scope scope, Scope target, int sourceSignature, int targetSignature, boolean appliesDeletions) {
    String targetPath(String sourcePath) {
        return scope.pathBelow(target.directory(), sourcePath);
    }

    /** Returns the signatures to attach to a change when it is applied at the target. */
    List<Integer> signatures(Change change) {
        if (change.signatures().contains(sourceSignature)) return change.signatures();
        List<Integer> all = new ArrayList<>(change.signatures());
        all.add(sourceSignature);
        return all;
    }
}
