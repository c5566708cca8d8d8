@import dev.kelpfs.console.bucket.ObjectList
@import dev.kelpfs.console.bucket.SettingsTab
@import dev.kelpfs.console.page.PageLinks
@param String bucket
@param String prefix
@param String current
@template.part.breadcrumb(ObjectList.breadcrumb(bucket, prefix))
<nav class="tabs" aria-label="Bucket">
  <ul>
    @template.part.tab("Objects", PageLinks.to("objects", "bucket", bucket, "prefix", prefix), current.equals("objects"))
    @template.part.tab("Versions", PageLinks.to("versions", "bucket", bucket, "prefix", prefix), current.equals("versions"))
    @template.part.tab("Deleted objects", PageLinks.to("deleted", "bucket", bucket, "prefix", prefix), current.equals("deleted"))
    @template.part.tab("Settings", SettingsTab.ACCESS.link(bucket), current.equals("settings"))
  </ul>
</nav>
