package dev.kelpfs.system;

import java.util.List;
import java.util.Map;

/**
 * The parameters of an assign request and their observable effect on the assigned volume server. {@link EffectIT} sends
 * each one.
 *
 * @param name the parameter name
 * @param value a value that the cluster can satisfy
 * @param member JSON pointer into the volume's entry in the server's {@code /status}; empty if the effect is the choice
 *     of server
 * @param expected the expected value there, or the server name
 * @param wrong a value that must be rejected; empty if there is none
 */
record AssignEffects(String name, String value, String member, String expected, String wrong) {
    static final List<AssignEffects> TABLE = List.of(
            new AssignEffects("collection", "effects", "/Collection", "effects", "a/b"),
            new AssignEffects("replication", "010", "/ReplicaPlacement/rack", "1", "9x"),
            new AssignEffects("ttl", "5d", "/Ttl/Count", "5", "5x"),
            new AssignEffects("disk", "hdd", "/DiskType", "", "tape"),
            new AssignEffects("rack", "r2", "", "outside", "r9"),
            new AssignEffects("dataCenter", "DefaultDataCenter", "/Collection", "", "nowhere"),
            new AssignEffects("dataNode", "outside", "", "outside", "10.9.9.9:1"));

    /** Numeric parameters, for which any other text must be rejected. */
    static final List<String> NUMBERS =
            List.of("count", "dataSize", "writableVolumeCount", "preallocate", "memoryMapMaxSizeMb");

    /** Parameters that are tested elsewhere or have no effect. */
    static final Map<String, String> ELSEWHERE = Map.ofEntries(
            Map.entry("count", "EffectIT uses the last of several ids"),
            Map.entry("writableVolumeCount", "EffectIT counts the volumes"),
            Map.entry("dataSize", "matters only near the size limit; see the master's WritabilityTest"),
            Map.entry("preallocate", "reserves disk space; see the storage module's StoreTest"),
            Map.entry("memoryMapMaxSizeMb", "accepted for SeaweedFS clients; SeaweedFS also ignores it on Linux"),
            Map.entry("pretty", "affects only the response format"),
            Map.entry("detail", "affects only the response format"),
            Map.entry("volumeId", "lookup parameter"),
            Map.entry("fileId", "lookup parameter"),
            Map.entry("read", "selects the token type for a lookup; see SecurityIT"),
            Map.entry("garbageThreshold", "see the master's HttpAdministrationIT"));
}
