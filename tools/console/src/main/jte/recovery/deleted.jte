@import dev.kelpfs.console.bucket.RecoveryPages
@import dev.kelpfs.console.page.Icon
@import dev.kelpfs.console.page.PageLinks
@import java.util.Optional
@import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry
@param String bucket
@param String folder
@param RecoveryPages.Markers markers
@param boolean mayRestore
@param Optional<RecoveryPages.Plan> held
@template.bucket.header(bucket, folder, "deleted")
@if(!markers.latest().isEmpty() || !markers.nextKey().isEmpty())
  <section class="card">
    <h2>Hidden by a delete marker</h2>
    @template.part.table("Delete markers", "Key, Deleted, -Restore", markers.latest().isEmpty(), "None on this page.", rows = @`
      @for(DeleteMarkerEntry marker : markers.latest())
        <tr>
          <th scope="row">${marker.key()}</th>
          <td>@template.part.time(marker.lastModified())</td>
          <td>
            <form method="post" action="marker-delete">
              @template.part.hidden("bucket", bucket, "key", PageLinks.field(marker.key()), "version", PageLinks.field(marker.versionId()))
              <button>Restore</button>
            </form>
          </td>
        </tr>
      @endfor
    `)
    @template.part.more(!markers.nextKey().isEmpty(), PageLinks.to("deleted", "bucket", bucket, "prefix", folder, "next", markers.nextKey()))
  </section>
@endif
<section class="card">
  <h2>Deleted within the retention window</h2>
  @if(held.isPresent())
    @template.recovery.plan(held.get())
  @else
    @template.part.empty(Icon.HISTORY, text = mayRestore
      ? "Deleted data is not kept. Set a window with fs.retention -window=24h."
      : "An administrator can restore objects that were deleted permanently.")
  @endif
</section>
@if(held.isPresent())
  <section class="card">
    <h2>Restore to a time</h2>
    <form method="get" action="restore" class="fields">
      @template.part.hidden("path", held.get().request().getPath())
      <label>Time (UTC) <input type="datetime-local" step="1" name="at" required></label>
      @template.recovery.options(held.get().request())
      <button>Preview</button>
    </form>
  </section>
@endif
