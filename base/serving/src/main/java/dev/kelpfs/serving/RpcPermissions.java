package dev.kelpfs.serving;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The access policy and message size limit for every gRPC method of every server. {@link RpcGuard} enforces the policy.
 * A server fails to start if one of its methods is not listed here.
 *
 * <p>Source: docs/security.md, Access control.
 */
enum RpcPermissions {
    /** Requires a caller authenticated by address, certificate or token. Public under {@code grpc.trustNetwork}. */
    KNOWN,
    /**
     * Like {@link #KNOWN}, but restricted to white-listed addresses under {@code grpc.trustNetwork}, as in SeaweedFS.
     */
    LISTED,
    /**
     * Requires an authenticated caller regardless of {@code grpc.trustNetwork}: only Kelp servers and tools call these
     * methods, and they have tokens.
     */
    ALWAYS_KNOWN;

    /**
     * The policy table. Each service name is followed by its methods, with their access policy and message size class.
     */
    private static final String TABLE = """
            master_pb.Seaweed
              SendHeartbeat large
              KeepConnected
              LookupVolume
              Assign
              StreamAssign
              Statistics
              CollectionList
              CollectionDelete
              VolumeList
              VolumeListStream
              LookupEcVolume
              VacuumVolume
              DisableVacuum
              EnableVacuum
              VolumeMarkReadonly
              GetMasterConfiguration
              ListClusterNodes
              LeaseAdminToken
              ReleaseAdminToken
              GetAdminLockStatus
              Ping
              RaftListClusterServers
              RaftAddServer listed
              RaftRemoveServer listed
              RaftLeadershipTransfer listed
              VolumeGrow
              CollectionStatistics
            volume_server_pb.VolumeServer
              BatchDelete listed large
              VacuumVolumeCheck
              VacuumVolumeCompact listed
              VacuumVolumeCommit listed
              VacuumVolumeCleanup listed
              DeleteCollection listed
              AllocateVolume listed
              VolumeSyncStatus
              VolumeIncrementalCopy listed
              VolumeMount listed
              VolumeUnmount listed
              VolumeConsolidateIndex listed
              VolumeDelete listed
              VolumeMarkReadonly listed
              VolumeMarkWritable listed
              VolumeConfigure listed
              VolumeStatus
              GetState
              SetState listed
              VolumeCopy listed
              ReadVolumeFileStatus listed
              CopyFile listed
              ReceiveFile listed large
              ReadNeedleBlob listed
              ReadNeedleMeta listed
              WriteNeedleBlob listed record
              ReadAllNeedles listed
              VolumeTailSender listed
              VolumeTailReceiver listed
              VolumeEcShardsGenerate listed
              VolumeEcShardsRebuild listed
              VolumeEcShardsCopy listed
              VolumeEcShardsDelete listed
              VolumeEcShardsMount listed
              VolumeEcShardsUnmount listed
              VolumeEcShardRead listed
              VolumeEcBlobDelete listed
              VolumeEcShardsToVolume listed
              VolumeEcShardsInfo listed
              VolumeTierMoveDatToRemote listed
              VolumeTierMoveDatFromRemote listed
              VolumeServerStatus
              VolumeServerLeave listed
              FetchAndWriteNeedle listed
              ScrubVolume listed
              ScrubEcVolume listed
              Query listed
              VolumeNeedleStatus listed
              Ping
            filer_pb.SeaweedFiler
              LookupDirectoryEntry
              ListEntries
              CreateEntry large
              UpdateEntry large
              TouchAccessTime
              AppendToEntry large
              DeleteEntry
              ObjectTransaction large
              ObjectTransactionBatch large
              PosixLock
              AtomicRenameEntry
              StreamRenameEntry
              StreamMutateEntry large
              AssignVolume
              LookupVolume
              CollectionList
              DeleteCollection
              Statistics
              Ping
              GetFilerConfiguration
              TraverseBfsMetadata
              SubscribeMetadata
              SubscribeLocalMetadata
              ListMetadataSubscribers
              KvGet
              KvPut large
              CacheRemoteObjectToLocalCluster
              DistributedLock
              DistributedUnlock
              FindLockOwner
              TransferLocks large
              ReplicateLock large
              MountRegister
              MountList
            kelp_pb.RaftTransport
              Exchange always large
            kelp_pb.Volumes
              Digests
              Checksums always
              ChangeRecord always record
              Drain always
              Freeze always
              Corruption
            kelp_pb.Encodings
              List always
              Encode always
              Decode always
              Delete always
              FindDeletion always
            kelp_pb.Masters
              Introduce always
              Join always
              WatchLeader
              ReportFailedWrite
              Health
              ForgetServer always
              ChangeRepairs always
              UpdateFilerGroup always
              PruneCollection always
              ExpediteVacuum always
              ListHolders
              ReopenVolume
            kelp_pb.Entries
              Modify large
              Store large
              Assign
              Quota
              Create large
              Rename large
              Transact large
              Versions
              Resolve
              Keys large
              Lock
            kelp_pb.EntriesStreams
              Create
              Modify
            kelp_pb.FilerGroup
              Join always
              Status always
              Remove always
            kelp_pb.RaftLeader
              Propose always large
              ReadIndex always
              CurrentTerm always
            kelp_pb.Requests
              Read
            kelp_pb.Recovery
              Status always
              Configure always purge
              ListHeld always
              Plan always restore
              Restore always restore
              GetRestore always
              CancelRestore always restore
              Purge always purge
              CreateSnapshot always
              DeleteSnapshot always purge
              ScheduleSnapshots always purge
              DiffSnapshot always
              ExportSnapshot always
              ImportSnapshot always large purge
            kelp_pb.FilerDigests
              Digests always
            kelp_pb.Process
              Flags always
            grpc.reflection.v1.ServerReflection
              ServerReflectionInfo
            """;

    private static final int MEBIBYTE = 1 << 20;
    private static final int DEFAULT_BYTES = 4 * MEBIBYTE;
    /**
     * Message size limit for methods marked {@code large} in the table, which carry entries with many chunks or volume
     * lists.
     */
    private static final int LARGE_BYTES = 64 * MEBIBYTE;
    /** Message size limit for methods marked {@code record} in the table, which carry an entire needle. */
    private static final int RECORD_BYTES = 1024 * MEBIBYTE;

    /**
     * The table entry for a method.
     *
     * @param maxMessageBytes maximum size of each inbound message
     * @param permission the list of {@link RecoveryCallers} that applies in addition, or empty
     */
    record Method(RpcPermissions callers, int maxMessageBytes, String permission) {}

    private static final Map<String, Method> BY_NAME = read();

    private static Map<String, Method> read() {
        Map<String, Method> methods = new LinkedHashMap<>();
        String service = "";
        for (String line : TABLE.split("\n")) {
            if (line.startsWith(" ")) {
                List<String> words = List.of(line.strip().split(" "));
                int bytes =
                        words.contains("record") ? RECORD_BYTES : words.contains("large") ? LARGE_BYTES : DEFAULT_BYTES;
                RpcPermissions callers =
                        words.contains("listed") ? LISTED : words.contains("always") ? ALWAYS_KNOWN : KNOWN;
                methods.put(
                        service + "/" + words.getFirst(),
                        new Method(
                                callers,
                                bytes,
                                words.contains("purge") ? "purge" : words.contains("restore") ? "restore" : ""));
            } else {
                service = line;
            }
        }
        return methods;
    }

    /**
     * Returns the entry for a method.
     *
     * @param method the full name, such as {@code master_pb.Seaweed/Assign}
     * @throws IllegalStateException if it is not listed
     */
    static Method of(String method) {
        Method row = BY_NAME.get(method);
        if (row != null) return row;
        throw new IllegalStateException(method + " has no access policy in RpcPermissions");
    }

    /** Returns all entries by full method name. */
    static Map<String, Method> table() {
        return BY_NAME;
    }

    /** Returns the maximum message size for a method, or the default size if the method is unknown. */
    static int maxMessageBytes(String method) {
        Method row = BY_NAME.get(method);
        return row == null ? DEFAULT_BYTES : row.maxMessageBytes();
    }
}
