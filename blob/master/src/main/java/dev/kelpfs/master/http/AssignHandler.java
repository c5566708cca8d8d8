package dev.kelpfs.master.http;

import dev.kelpfs.core.json.JsonText;
import dev.kelpfs.core.token.TokenKey;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.Response;
import dev.kelpfs.master.assign.AssignOptions;
import dev.kelpfs.master.assign.AssignOutcome;
import dev.kelpfs.master.assign.AssignParameters;
import dev.kelpfs.master.assign.Assigner;
import dev.kelpfs.master.follower.HttpForwarder;
import dev.kelpfs.master.topology.NodeLocation;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Handles {@code /dir/assign}, on the event loop if an id is available immediately, and otherwise on a thread that may
 * block. Source: docs/protocol/master.md, Assigning file ids.
 */
final class AssignHandler {
    private static final long MAX_UINT32 = 0xffff_ffffL;

    private final Assigner assigner;
    private final AssignParameters.Defaults defaults;
    private final TokenKey tokens;

    AssignHandler(Assigner assigner, AssignParameters.Defaults defaults, TokenKey tokens) {
        this.assigner = assigner;
        this.defaults = defaults;
        this.tokens = tokens;
    }

    void handle(Exchange exchange, MasterParameters parameters) {
        AssignOptions options;
        try {
            options = form(parameters).read(defaults);
        } catch (IllegalArgumentException e) {
            exchange.respond(parameters.error(406, String.valueOf(e.getMessage())));
            return;
        }
        Optional<AssignOutcome.Assigned> now = assigner.assignNow(options);
        if (now.isPresent()) exchange.respond(assigned(now.get(), parameters));
        else exchange.offload(request -> render(assigner.assign(options, request::isAbandoned), parameters));
    }

    /** Parses the assignment options, which {@code /vol/grow} also accepts. */
    static AssignParameters form(MasterParameters parameters) {
        parameters.validate();
        OptionalLong memoryMap = parameters.number("memoryMapMaxSizeMb");
        if (memoryMap.orElse(0) < 0 || memoryMap.orElse(0) > MAX_UINT32) {
            throw new IllegalArgumentException(
                    "memoryMapMaxSizeMb must be between 0 and " + MAX_UINT32 + ", got " + memoryMap.orElse(0));
        }
        int writableVolumes = (int) Math.min(Integer.MAX_VALUE, parameters.unsigned("writableVolumeCount", 0));
        return new AssignParameters(
                parameters.unsigned("count", 1),
                parameters.text("collection"),
                parameters.text("replication"),
                parameters.text("ttl"),
                parameters.text("disk"),
                parameters.text("dataCenter"),
                parameters.text("rack"),
                parameters.text("dataNode"),
                parameters.unsigned("dataSize", 0),
                writableVolumes,
                parameters.number("preallocate"),
                (int) memoryMap.orElse(0));
    }

    private Response render(AssignOutcome outcome, MasterParameters parameters) {
        return switch (outcome) {
            case AssignOutcome.Assigned assigned -> assigned(assigned, parameters);
            case AssignOutcome.RetryLater(var reason, var seconds) ->
                parameters.error(503, reason).header("Retry-After", Integer.toString(seconds));
            case AssignOutcome.NotLeading() -> notLeading(parameters);
            case AssignOutcome.UnknownDataCenter(var reason) -> parameters.error(400, reason);
            case AssignOutcome.Rejected(var reason, var _) -> parameters.error(406, reason);
        };
    }

    /**
     * Returns the not-leader response, which signals to a forwarding master that nothing was assigned and it may retry
     * on the next leader.
     */
    static Response notLeading(MasterParameters parameters) {
        return parameters
                .error(503, "this master may no longer be the leader; try again shortly")
                .header("Retry-After", "1")
                .header(HttpForwarder.NOT_LEADER, "1");
    }

    private Response assigned(AssignOutcome.Assigned assigned, MasterParameters parameters) {
        NodeLocation location = assigned.locations().getFirst();
        String fid = assigned.first().toString();
        String json = "{\"fid\":\"" + fid + "\",\"url\":" + JsonText.quote(location.url()) + ",\"publicUrl\":"
                + JsonText.quote(location.publicUrl()) + ",\"count\":" + assigned.count() + "}";
        Response response = parameters.json(200, json);
        String token = tokens.sign(fid, assigned.count());
        return token.isEmpty() ? response : response.header("Authorization", "Bearer " + token);
    }
}
