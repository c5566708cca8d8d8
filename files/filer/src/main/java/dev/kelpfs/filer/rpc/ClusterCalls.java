package dev.kelpfs.filer.rpc;

import static dev.kelpfs.namespace.rules.DefaultPlacement.first;

import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.client.Location;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.rules.DefaultPlacement;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.wire.filer.AssignVolumeRequest;
import dev.kelpfs.wire.filer.AssignVolumeResponse;
import dev.kelpfs.wire.filer.Collection;
import dev.kelpfs.wire.filer.CollectionListRequest;
import dev.kelpfs.wire.filer.CollectionListResponse;
import dev.kelpfs.wire.filer.DeleteCollectionRequest;
import dev.kelpfs.wire.filer.DeleteCollectionResponse;
import dev.kelpfs.wire.filer.FilerConf.PathConf;
import dev.kelpfs.wire.filer.Locations;
import dev.kelpfs.wire.filer.LookupVolumeRequest;
import dev.kelpfs.wire.filer.LookupVolumeResponse;
import dev.kelpfs.wire.filer.StatisticsRequest;
import dev.kelpfs.wire.filer.StatisticsResponse;
import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.AssignResponse;
import dev.kelpfs.wire.master.CollectionDeleteRequest;
import io.grpc.Status;
import io.grpc.StatusException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Handles the calls that involve the masters. Source: docs/protocol/filer.md, Placement and cluster. */
final class ClusterCalls {
    private static final String ANY_NAME = "-";
    private static final Pattern URI_START = Pattern.compile("^[a-z][a-z0-9+.-]*://[^/]*");

    private final KelpClient cluster;
    private final Supplier<PathRules> rules;
    private final DefaultPlacement defaults;
    private final Namespace namespace;

    ClusterCalls(KelpClient cluster, Namespace namespace, Supplier<PathRules> rules, DefaultPlacement defaults) {
        this.cluster = cluster;
        this.namespace = namespace;
        this.rules = rules;
        this.defaults = defaults;
    }

    /** Assigns a file id for new data at a path. Master errors are returned in the response. */
    AssignVolumeResponse assign(AssignVolumeRequest request) throws IOException {
        try {
            AssignRequest masterRequest = masterRequest(request);
            AssignResponse assigned = assign(masterRequest);
            boolean hasPreference = !masterRequest.getDataCenter().isEmpty()
                    || !masterRequest.getRack().isEmpty()
                    || !masterRequest.getDataNode().isEmpty();
            // The requested placement is only a preference, so retry without it.
            if (!assigned.getError().isEmpty() && hasPreference) {
                assigned = assign(masterRequest.toBuilder()
                        .clearDataCenter()
                        .clearRack()
                        .clearDataNode()
                        .build());
            }
            if (!assigned.getError().isEmpty()) return failed(assigned.getError());
            AssignVolumeResponse.Builder response = AssignVolumeResponse.newBuilder()
                    .setFileId(assigned.getFid())
                    .setCount((int) assigned.getCount())
                    .setAuth(assigned.getAuth())
                    .setCollection(masterRequest.getCollection())
                    .setReplication(masterRequest.getReplication())
                    .setLocation(location(assigned.getLocation()));
            assigned.getReplicasList().forEach(replica -> response.addReplicas(location(replica)));
            return response.build();
        } catch (KelpException | NamespaceException | IllegalArgumentException e) {
            return failed(CallCompletion.inBand(e));
        }
    }

    private AssignRequest masterRequest(AssignVolumeRequest request) throws NamespaceException, IOException {
        Optional<EntryPath> path = file(request.getPath());
        if (path.isPresent()) namespace.requireBucketName(path.get());
        Optional<String> bucket = path.isPresent() ? namespace.bucketOf(path.get()) : Optional.empty();
        PathConf rule = path.map(rules.get()::at).orElse(PathConf.getDefaultInstance());
        if (rule.getReadOnly())
            throw new NamespaceException(
                    NamespaceException.Reason.READ_ONLY, rules.get().describeReadOnly(rule));
        Ttl ttl = request.getTtlSec() != 0 || path.isEmpty()
                ? Ttl.covering(request.getTtlSec())
                : namespace.dataTtl(path.get());
        return AssignRequest.newBuilder()
                .setCount(Math.max(1, request.getCount()))
                .setCollection(defaults.collection(request.getCollection(), rule, bucket))
                .setReplication(first(request.getReplication(), rule.getReplication(), defaults.replication()))
                .setTtl(ttl.toString())
                .setDiskType(first(request.getDiskType(), rule.getDiskType(), defaults.diskType()))
                .setDataCenter(first(request.getDataCenter(), rule.getDataCenter(), defaults.dataCenter()))
                .setRack(first(request.getRack(), rule.getRack(), defaults.rack()))
                .setDataNode(first(request.getDataNode(), rule.getDataNode()))
                .setWritableVolumeCount(rule.getVolumeGrowthCount())
                .setExpectedDataSize(request.getExpectedDataSize())
                .build();
    }

    /**
     * Parses the path in an assign request. A trailing slash, as sent by {@code weed filer.copy}, stands for any file
     * in that directory. SeaweedFS's Hadoop client sends a full URI instead of a path.
     */
    private static Optional<EntryPath> file(String sent) {
        String path = URI_START.matcher(sent).replaceFirst("");
        if (path.isEmpty()) return Optional.empty();
        EntryPath parsed = EntryPath.parse(path);
        return Optional.of(path.endsWith("/") ? parsed.child(ANY_NAME) : parsed);
    }

    private AssignResponse assign(AssignRequest request) throws KelpException {
        return cluster.assign(request);
    }

    private static AssignVolumeResponse failed(String reason) {
        return AssignVolumeResponse.newBuilder().setError(reason).build();
    }

    LookupVolumeResponse lookup(LookupVolumeRequest request) throws StatusException, KelpException {
        LookupVolumeResponse.Builder response = LookupVolumeResponse.newBuilder();
        for (String text : request.getVolumeIdsList()) {
            VolumeId volume = volume(text);
            List<Location> servers = cluster.locate(volume);
            if (servers.isEmpty())
                throw Status.UNKNOWN
                        .withDescription("volume " + text + " not found")
                        .asException();
            Locations.Builder locations = Locations.newBuilder();
            servers.forEach(server -> locations.addLocations(dev.kelpfs.wire.filer.Location.newBuilder()
                    .setUrl(server.url())
                    .setPublicUrl(server.publicUrl())
                    .setGrpcPort(server.grpcPort())
                    .setDataCenter(server.dataCenter())));
            response.putLocationsMap(text, locations.build());
        }
        return response.build();
    }

    private static VolumeId volume(String text) throws StatusException {
        try {
            return VolumeId.parse(text);
        } catch (IllegalArgumentException e) {
            throw Status.UNKNOWN.withDescription("invalid volume id " + text).asException();
        }
    }

    CollectionListResponse collections(CollectionListRequest request) throws KelpException {
        var masterRequest = dev.kelpfs.wire.master.CollectionListRequest.newBuilder()
                .setIncludeNormalVolumes(request.getIncludeNormalVolumes())
                .setIncludeEcVolumes(request.getIncludeEcVolumes())
                .build();
        CollectionListResponse.Builder response = CollectionListResponse.newBuilder();
        cluster.callLeader("collection listing", master -> master.collectionList(masterRequest))
                .getCollectionsList()
                .forEach(collection ->
                        response.addCollections(Collection.newBuilder().setName(collection.getName())));
        return response.build();
    }

    /**
     * Deletes a collection.
     *
     * @throws NamespaceException if the collection's bucket contains locked objects
     */
    DeleteCollectionResponse deleteCollection(DeleteCollectionRequest request) throws NamespaceException, IOException {
        if (!request.getCollection().isEmpty()) namespace.requireDeletable(request.getCollection());
        CollectionDeleteRequest masterRequest = CollectionDeleteRequest.newBuilder()
                .setName(request.getCollection())
                .build();
        cluster.callLeader(
                "deletion of collection " + request.getCollection(), master -> master.collectionDelete(masterRequest));
        return DeleteCollectionResponse.getDefaultInstance();
    }

    StatisticsResponse statistics(StatisticsRequest request) throws KelpException {
        var masterRequest = dev.kelpfs.wire.master.StatisticsRequest.newBuilder()
                .setReplication(first(request.getReplication(), defaults.replication()))
                .setCollection(request.getCollection())
                .setTtl(request.getTtl())
                .setDiskType(request.getDiskType())
                .build();
        var all = cluster.callLeader("statistics", master -> master.statistics(masterRequest));
        return StatisticsResponse.newBuilder()
                .setTotalSize(all.getTotalSize())
                .setUsedSize(all.getUsedSize())
                .setFileCount(all.getFileCount())
                .setLogicalTotalSize(all.getLogicalTotalSize())
                .setLogicalUsedSize(all.getLogicalUsedSize())
                .build();
    }

    private static dev.kelpfs.wire.filer.Location location(dev.kelpfs.wire.master.Location server) {
        return dev.kelpfs.wire.filer.Location.newBuilder()
                .setUrl(server.getUrl())
                .setPublicUrl(server.getPublicUrl())
                .setGrpcPort(server.getGrpcPort())
                .setDataCenter(server.getDataCenter())
                .build();
    }
}
