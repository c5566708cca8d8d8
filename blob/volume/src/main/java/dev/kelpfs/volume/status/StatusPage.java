package dev.kelpfs.volume.status;

import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.http.Response;
import dev.kelpfs.serving.HtmlPage;
import dev.kelpfs.storage.DirectoryReport;
import dev.kelpfs.storage.StoreReport;
import dev.kelpfs.storage.VolumeReport;

/** The HTML status page of a volume server. */
final class StatusPage {
    private StatusPage() {}

    /**
     * Renders the page.
     *
     * @param master the master this server is registered with, or empty if none
     * @param rejection why another cluster's leader is rejected, or empty if none is
     */
    static Response of(StoreReport store, String master, String rejection) {
        HtmlPage page = new HtmlPage("Kelp volume server")
                .paragraph(
                        "Version " + KelpVersion.full() + ", " + (master.isEmpty() ? "no master" : "master " + master))
                .badParagraph(rejection.isEmpty() ? "" : "Master rejected: " + rejection)
                .heading("Disks")
                .table("Directory", "Type", "Volumes", "Max volumes", "Free bytes", "Notes");
        for (DirectoryReport directory : store.directories()) {
            String notes = (directory.low()
                            ? "low on space; "
                            : directory.fault().map(fault -> fault + "; ").orElse(""))
                    + String.join("; ", directory.rejected());
            page.row(
                    directory.path(),
                    directory.diskType().readable(),
                    directory.volumes(),
                    directory.effectiveMaxVolumes(),
                    directory.space().freeBytes(),
                    notes);
        }
        page.heading("Volumes").table("ID", "Collection", "Bytes", "Files", "Deleted", "Replication", "TTL", "State");
        for (VolumeReport volume : store.volumes()) {
            page.row(
                    volume.id(),
                    volume.collection().text(),
                    volume.datBytes(),
                    volume.files(),
                    volume.deleted(),
                    volume.placement(),
                    volume.ttl(),
                    volume.readOnly() ? "read-only: " + volume.readOnlyReason() : "writable");
        }
        return page.response();
    }
}
