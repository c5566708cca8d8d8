package dev.kelpfs.master.http;

import dev.kelpfs.consensus.membership.LeadershipStatus;
import dev.kelpfs.consensus.state.MemberProgress;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonText;
import java.util.List;

/**
 * Renders the {@code /cluster/status} response: the non-empty SeaweedFS fields, followed by Kelp-specific fields for
 * operators. Source: docs/protocol/master.md, Cluster status.
 */
final class ClusterStatusJson {
    private ClusterStatusJson() {}

    /**
     * Renders the status.
     *
     * @param waitReason why this master cannot participate in the cluster or needs operator action, or empty if there
     *     is no problem
     */
    static String of(LeadershipStatus leadership, String waitReason) {
        boolean leads = leadership.isLeader();
        List<MemberProgress> masters = leadership.masters();
        return JsonObject.of(json -> {
            if (leads) json.put("IsLeader", true);
            json.putIfPresent(
                    "Leader",
                    leadership.leader().map(ServerAddress::withBothPorts).orElse(""));
            List<String> others = masters.stream()
                    .map(MemberProgress::address)
                    .filter(other -> !other.isSameServer(leadership.address()))
                    .map(other -> '"' + other.withBothPorts() + '"')
                    .toList();
            if (!others.isEmpty()) json.raw("Peers", JsonText.array(others));
            json.putIfPresent("MaxVolumeId", leadership.highestVolumeId());
            json.put("Term", leadership.term());
            if (leads) json.put("LeadsForSeconds", leadership.leaderAge().toSeconds());
            if (leads && !masters.isEmpty())
                json.raw(
                        "Masters",
                        JsonText.array(
                                masters.stream().map(ClusterStatusJson::master).toList()));
            json.putIfPresent("WaitsFor", waitReason);
        });
    }

    private static String master(MemberProgress master) {
        return JsonObject.of(json -> {
            json.put("Address", master.address().http());
            if (master.isLeader()) json.put("Leads", true);
            master.entriesBehind().ifPresent(entries -> json.put("EntriesBehind", entries));
            master.silentFor().ifPresent(silent -> json.put("SilentMillis", silent.toMillis()));
        });
    }
}
