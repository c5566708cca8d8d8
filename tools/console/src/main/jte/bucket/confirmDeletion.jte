@import dev.kelpfs.console.bucket.ObjectList
@import dev.kelpfs.console.bucket.Tally
@import dev.kelpfs.console.page.Icon
@import dev.kelpfs.console.page.PageLinks
@import java.util.List
@param String bucket
@param String prefix
@param List<String> keys
@param List<String> folders
@param Tally tally
@template.part.breadcrumb(ObjectList.breadcrumb(bucket, prefix))
<form method="post" action="objects-delete" class="card">
  @template.part.hidden("bucket", bucket, "prefix", PageLinks.field(prefix), "confirmed", "on")
  <h2>Delete ${tally.toString()}?</h2>
  <ul class="names">
    @for(String folder : folders)
      <li>@template.part.hidden("folder", PageLinks.field(folder))@template.part.icon(Icon.FOLDER)${folder} <span class="muted">and everything in it</span></li>
    @endfor
    @for(String key : keys)
      <li>@template.part.hidden("key", PageLinks.field(key))@template.part.icon(Icon.FILE)${key}</li>
    @endfor
  </ul>
  <p class="muted">If versioning is enabled, the objects remain as previous versions.</p>
  <div class="line foot">
    <button class="danger primary">Delete</button>
    <a class="button" href="${PageLinks.to("objects", "bucket", bucket, "prefix", prefix)}">Cancel</a>
  </div>
</form>
