package dev.kelpfs.filer.replication;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.kelp.FilerGroupRecord;
import dev.kelpfs.wire.kelp.RegisteredFiler;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * What a filer that is not a member of a Raft group does about its filer group. Only an empty store ever joins, so no
 * metadata is overwritten. An empty store serves only if the group has no other, so an outage never looks like an empty
 * namespace.
 */
sealed interface GroupDecision {
    /** Serve standalone, once the masters have this record. */
    record Own(FilerGroupRecord record) implements GroupDecision {}

    /** Join the group through one of these filers. */
    record Join(List<String> filers) implements GroupDecision {}

    /** Do not serve. */
    record Reject(String reason) implements GroupDecision {}

    /**
     * The deciding filer.
     *
     * @param store the signature of its store
     * @param isEmpty whether that store has never held an entry
     * @param address its address, with both ports
     */
    record Local(int store, boolean isEmpty, String address) {}

    /**
     * Decides.
     *
     * @param record the masters' record
     * @param registered the group's stores that the masters have seen; they can be older than the record
     * @param rivals the running filers of the group that have a different store
     */
    static GroupDecision of(
            Local local, FilerGroupRecord record, List<RegisteredFiler> registered, List<String> rivals) {
        GroupDecision own = new Own(record.toBuilder()
                .setStore(local.store)
                .clearMembers()
                .addMembers(local.address)
                .build());
        if (!local.isEmpty) {
            if (record.getIsReplicated()) return new Reject(unrelated(record.getMembersList()));
            return rivals.isEmpty() ? own : new Reject(unrelated(rivals));
        }
        Set<String> others = new LinkedHashSet<>(rivals);
        if (record.getVersion() == 0) {
            registered.stream()
                    .filter(filer -> filer.getStore() != local.store)
                    .forEach(filer -> others.add(filer.getAddress()));
        } else if (record.getIsReplicated() || record.getStore() != local.store) {
            others.addAll(record.getMembersList());
        }
        // A store that was served only from this address is gone, since this filer has replaced it.
        others.removeIf(address -> ServerAddress.parse(address).isSameServer(ServerAddress.parse(local.address)));
        return others.isEmpty() && !record.getIsReplicated() ? own : new Join(List.copyOf(others));
    }

    /** Returns the error for a filer whose metadata is not the group's. */
    static String unrelated(List<String> filers) {
        return "this filer has a separate metadata store from "
                + String.join(
                        ", ",
                        filers.stream()
                                .map(filer -> ServerAddress.parse(filer).http())
                                .toList())
                + " in the same filer group; nothing was changed. Start it with an empty store to join them, give it a"
                + " unique -filerGroup to keep both namespaces, or run weed filer.recover if they are permanently gone";
    }
}
