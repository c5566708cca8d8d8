package dev.kelpfs.master.http;

import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonText;
import dev.kelpfs.http.Response;
import dev.kelpfs.master.collection.CollectionRemover;
import dev.kelpfs.master.topology.CollectionSummary;
import dev.kelpfs.master.topology.LiveTopology;
import java.util.List;

/**
 * Handles {@code /collection/info}, which reports a collection's usage as of the last heartbeats, and
 * {@code /col/delete}. Source: docs/protocol/master.md, Managing volumes over HTTP.
 */
final class CollectionHandler {
    private final LiveTopology topology;
    private final CollectionRemover remover;
    private final long sizeLimitBytes;

    CollectionHandler(LiveTopology topology, CollectionRemover remover, long sizeLimitBytes) {
        this.topology = topology;
        this.remover = remover;
        this.sizeLimitBytes = sizeLimitBytes;
    }

    Response info(MasterParameters parameters) {
        String name = parameters.text("collection");
        if (name.isEmpty()) return parameters.error(400, "collection is required");
        List<CollectionSummary> found = topology.collections(name::equals);
        if (found.isEmpty()) return unknown(name, parameters);
        List<CollectionSummary.Usage> layouts = found.getFirst().layouts();
        if (parameters.text("detail").equals("true")) {
            List<String> objects = layouts.stream()
                    .map(layout -> usage(name, List.of(layout)).toString())
                    .toList();
            return parameters.json(200, JsonText.array(objects));
        }
        return parameters.json(
                200, usage(name, layouts).put("VolumeCount", layouts.size()).toString());
    }

    private Response unknown(String name, MasterParameters parameters) {
        List<String> absent = remover.disconnectedHolders(name);
        if (absent.isEmpty()) return parameters.error(400, "collection " + name + " does not exist");
        return parameters
                .error(
                        503,
                        "collection " + name + " is stored only on disconnected servers (" + String.join(", ", absent)
                                + "); start one of them")
                .header("Retry-After", "1");
    }

    /**
     * Deletes a collection on all servers. An empty name is rejected, so that omitting the parameter cannot
     * accidentally delete the default collection.
     */
    Response delete(MasterParameters parameters) throws InterruptedException {
        String name = parameters.text("collection");
        if (name.isEmpty()) {
            return parameters.error(
                    400,
                    "collection is required; the default collection can only be deleted in weed shell, with"
                            + " collection.delete -collection=_default_");
        }
        return switch (remover.remove(name)) {
            case CollectionRemover.Result.Removed _ -> Response.of(204);
            case CollectionRemover.Result.Unknown() -> parameters.error(400, "collection " + name + " does not exist");
            case CollectionRemover.Result.Rejected(var reason) -> parameters.error(409, reason);
            case CollectionRemover.Result.Incomplete(var reason) -> parameters.error(500, reason);
        };
    }

    private JsonObject usage(String name, List<CollectionSummary.Usage> layouts) {
        long replicas =
                layouts.stream().mapToLong(CollectionSummary.Usage::replicas).sum();
        return new JsonObject()
                .put("Version", KelpVersion.full())
                .put("Collection", name)
                .put("TotalSize", replicas * sizeLimitBytes)
                .put(
                        "FileCount",
                        layouts.stream()
                                .mapToLong(CollectionSummary.Usage::physicalLiveFiles)
                                .sum())
                .put(
                        "UsedSize",
                        layouts.stream()
                                .mapToLong(CollectionSummary.Usage::physicalLiveBytes)
                                .sum());
    }
}
