package dev.kelpfs.namespace.rules;

import static dev.kelpfs.namespace.rules.DefaultPlacement.first;

import dev.kelpfs.chunks.WriteSpec.Place;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.FilerConf.PathConf;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Computes the placement of a file's data. Free of side effects.
 *
 * @param buckets returns the bucket of a path
 * @param defaults the placement used when no rule applies
 */
public record PathPlacement(
        Supplier<PathRules> rules, Function<EntryPath, Optional<String>> buckets, DefaultPlacement defaults) {
    /** Returns the merged rule for a path. */
    public PathConf rule(EntryPath path) {
        return rules.get().at(path);
    }

    /**
     * Returns the placement for new data.
     *
     * @param ttl the TTL of the file that will hold the data
     */
    public Placement of(EntryPath path, Ttl ttl) {
        return of(path, ttl, Place.ANY);
    }

    /**
     * Returns the placement for new data, with the client's preferences overriding the path rules. A bucket's data
     * always goes in the bucket's collection.
     *
     * @throws IllegalArgumentException if the placement is invalid
     */
    public Placement of(EntryPath path, Ttl ttl, Place requested) {
        PathConf rule = rule(path);
        return Placement.DEFAULT
                .inCollection(defaults.collection(requested.collection(), rule, buckets.apply(path)))
                .replicated(first(requested.replication(), rule.getReplication(), defaults.replication()))
                .withTtl(ttl)
                .onDisk(first(requested.diskType(), rule.getDiskType(), defaults.diskType()))
                .inDataCenter(first(requested.dataCenter(), rule.getDataCenter(), defaults.dataCenter()))
                .inRack(first(requested.rack(), rule.getRack(), defaults.rack()))
                .onNode(first(requested.dataNode(), rule.getDataNode()))
                .growingBy(rule.getVolumeGrowthCount());
    }
}
