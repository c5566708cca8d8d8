package dev.kelpfs.volume.status;

import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonText;
import dev.kelpfs.storage.DirectoryReport;
import dev.kelpfs.storage.StoreReport;
import dev.kelpfs.storage.VolumeReport;
import dev.kelpfs.storage.files.TierObject;

/**
 * Builds the {@code /status} response. Stateless.
 *
 * <p>Source: docs/protocol/volume-server.md, Status.
 */
final class StatusJson {
    private StatusJson() {}

    /**
     * Renders the status as JSON.
     *
     * @param rejection why another cluster's leader is rejected; if empty, the field is omitted to match SeaweedFS
     */
    static String of(StoreReport store, String rejection) {
        return new JsonObject()
                .put("Version", KelpVersion.full())
                .raw(
                        "DiskStatuses",
                        JsonText.array(store.directories().stream()
                                .map(StatusJson::disk)
                                .toList()))
                .raw(
                        "Volumes",
                        JsonText.arrayOrNull(
                                store.volumes().stream().map(StatusJson::volume).toList()))
                .putIfPresent("RefusedMaster", rejection)
                .toString();
    }

    private static String disk(DirectoryReport directory) {
        JsonObject disk = new JsonObject()
                .putIfPresent("dir", directory.path().toString())
                .putIfPresent("all", directory.space().totalBytes())
                .putIfPresent("used", directory.space().usedBytes())
                .putIfPresent("free", directory.space().freeBytes());
        double free = directory.space().freePercent();
        if (free != 0) disk.raw("percent_free", Float.toString((float) free));
        if (free != 100) disk.raw("percent_used", Float.toString((float) (100 - free)));
        return disk.putIfPresent("disk_type", directory.diskType().readable()).toString();
    }

    private static String volume(VolumeReport volume) {
        return new JsonObject()
                .put("Id", volume.id().value())
                .put("Size", volume.indexedBytes())
                .raw("ReplicaPlacement", placement(volume.placement()))
                .raw(
                        "Ttl",
                        JsonObject.of(ttl -> ttl.put("Count", volume.ttl().count())
                                .put("Unit", volume.ttl().unitCode())))
                .put("DiskType", volume.diskType().tag())
                .put("DiskId", volume.diskId())
                .put("Collection", volume.collection().text())
                .put("Version", volume.version())
                .put("FileCount", volume.files())
                .put("DeleteCount", volume.deleted())
                .put("DeletedByteCount", volume.deletedBytes())
                .put("ReadOnly", volume.readOnly())
                .put("CompactRevision", volume.revision())
                .put("ModifiedAtSecond", volume.modifiedEpochSeconds())
                .put(
                        "RemoteStorageName",
                        volume.tierObject().map(TierObject::backend).orElse(""))
                .toString();
    }

    private static String placement(ReplicaPlacement placement) {
        return JsonObject.of(digits -> digits.putIfPresent("node", placement.otherServers())
                .putIfPresent("rack", placement.otherRacks())
                .putIfPresent("dc", placement.otherDataCenters()));
    }
}
