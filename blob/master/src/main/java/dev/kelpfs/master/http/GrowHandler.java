package dev.kelpfs.master.http;

import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.http.Response;
import dev.kelpfs.master.assign.AssignParameters;
import dev.kelpfs.master.growth.Growth;
import dev.kelpfs.master.growth.GrowthRequest;
import dev.kelpfs.master.growth.GrowthSettings;
import dev.kelpfs.master.growth.VolumeGrower;
import dev.kelpfs.master.placement.CandidateNode;
import dev.kelpfs.master.topology.LiveTopology;
import java.util.OptionalLong;

/**
 * Handles {@code /vol/grow}, which creates volumes on demand. Source: docs/protocol/master.md, Managing volumes over
 * HTTP.
 */
final class GrowHandler {
    private static final int MAX_SECONDS = 120;

    private final VolumeGrower grower;
    private final LiveTopology topology;
    private final AssignParameters.Defaults defaults;

    GrowHandler(VolumeGrower grower, LiveTopology topology, AssignParameters.Defaults defaults) {
        this.grower = grower;
        this.topology = topology;
        this.defaults = defaults;
    }

    Response grow(MasterParameters parameters) throws InterruptedException {
        GrowthRequest request;
        long count;
        try {
            count = count(parameters);
            AssignParameters form = AssignHandler.form(parameters);
            request = withCount(form, (int) count).readGrowth(defaults);
        } catch (IllegalArgumentException e) {
            return parameters.error(406, String.valueOf(e.getMessage()));
        }
        if (count == 0) return grown(0, parameters);
        long free = topology.candidates(request.key().diskType()).stream()
                .mapToLong(CandidateNode::freeSlots)
                .filter(slots -> slots > 0)
                .sum();
        long needed = count * request.key().replication().replicaCount();
        if (free < needed) {
            return parameters.error(
                    406,
                    "only " + free + " volumes left, not enough for " + needed
                            + "; start another volume server, or raise a server's volume limit (-max of weed volume,"
                            + " -volume.max of weed server)");
        }
        return switch (grower.grow(request).await(MAX_SECONDS)) {
            case Growth.Result.Grown(var _, int replicas, String shortfall) ->
                shortfall.isEmpty()
                        ? grown(replicas, parameters)
                        : parameters.error(406, "only " + replicas + " volumes were created: " + shortfall);
            case Growth.Result.Impossible(var reason) -> rejected(reason, parameters);
            case Growth.Result.NoSlots(var reason) -> rejected(reason, parameters);
            case Growth.Result.Failed(var reason) -> parameters.error(406, reason);
            case Growth.Result.Running() ->
                parameters
                        .error(503, "the volumes are still being created; see /dir/status for those that are ready")
                        .header("Retry-After", "10");
        };
    }

    private static long count(MasterParameters parameters) {
        String text = parameters.text("count");
        OptionalLong count;
        try {
            count = parameters.number("count");
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("can not parse parameter count " + text, e);
        }
        if (count.isEmpty() || count.getAsLong() < 0)
            throw new IllegalArgumentException("can not parse parameter count " + text);
        if (count.getAsLong() > GrowthSettings.MAX_VOLUMES) {
            throw new IllegalArgumentException("count must be at most " + GrowthSettings.MAX_VOLUMES + ", got " + text);
        }
        return count.getAsLong();
    }

    private static AssignParameters withCount(AssignParameters form, int volumes) {
        return new AssignParameters(
                1,
                form.collection(),
                form.replication(),
                form.ttl(),
                form.diskType(),
                form.dataCenter(),
                form.rack(),
                form.dataNode(),
                0,
                volumes,
                form.preallocateBytes(),
                form.memoryMapMaxSizeMib());
    }

    private static Response grown(long replicas, MasterParameters parameters) {
        return parameters.json(200, JsonObject.of(json -> json.put("count", replicas)));
    }

    private static Response rejected(String reason, MasterParameters parameters) {
        return parameters.error(406, "No matching data node found! " + reason);
    }
}
