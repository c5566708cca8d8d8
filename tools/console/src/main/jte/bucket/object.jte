@import dev.kelpfs.console.bucket.ObjectList
@import dev.kelpfs.console.bucket.ObjectPages
@import dev.kelpfs.console.page.Amounts
@import dev.kelpfs.console.page.Icon
@import dev.kelpfs.console.page.PageLinks
@import gg.jte.Content
@import java.util.Map
@import java.util.Optional
@import software.amazon.awssdk.services.s3.model.HeadObjectResponse
@param ObjectPages.Details object
@param ObjectPages.Share share
@param Optional<Content> versions
!{String bucket = object.bucket(); String key = object.key(); String version = object.version(); HeadObjectResponse head = object.head();}
@template.part.breadcrumb(ObjectList.breadcrumb(bucket, key))
<div class="line">
  <a class="button primary" href="${object.download()}" download>@template.part.icon(Icon.DOWNLOAD)Download</a>
  @if(object.mayDelete() && version.isEmpty())
    <form method="post" action="objects-delete">
      @template.part.hidden("bucket", bucket, "prefix", PageLinks.field(ObjectList.folder(key)), "key", PageLinks.field(key))
      <button class="danger">@template.part.icon(Icon.TRASH)Delete</button>
    </form>
  @endif
</div>
<div class="columns">
  <section class="card">
    <h2>Properties</h2>
    <dl class="properties">
      <dt>S3 URI</dt><dd><code>s3://${bucket}/${key}</code></dd>
      <dt>Size</dt><dd>@template.part.size(head.contentLength())</dd>
      <dt>Last modified</dt><dd>@template.part.time(head.lastModified())</dd>
      @for(Map.Entry<String, String> property : object.properties().entrySet())
        <dt>${property.getKey()}</dt><dd>${property.getValue()}</dd>
      @endfor
    </dl>
    <h2>Metadata</h2>
    <dl class="properties">
      @for(Map.Entry<String, String> header : object.metadata().entrySet())
        <dt>${header.getKey()}</dt><dd>${header.getValue()}</dd>
      @endfor
    </dl>
  </section>
  <section id="share" class="card">
    <h2>Share with a presigned URL</h2>
    <form method="get" action="object#share" class="fields">
      @template.part.hidden("bucket", bucket, "key", key, "version", version)
      <label>Expires in
        <select name="hours">
          <option value="1" selected="${share.hours().equals("1")}">1 hour</option>
          <option value="24" selected="${share.hours().equals("24")}">1 day</option>
          <option value="168" selected="${share.hours().equals("168")}">7 days</option>
        </select>
      </label>
      <label>Endpoint <input name="host" value="${share.endpoint().toString()}" spellcheck="false"></label>
      <button class="primary">Create presigned URL</button>
    </form>
    @if(!share.url().isEmpty())
      @template.part.copy("Presigned URL", share.url())
      <p class="muted">This URL expires in ${share.expiry()}. Until then, anyone who has it and can reach ${share.endpoint().getAuthority()} can download the object without credentials.</p>
    @endif
  </section>
  @if(object.tags().isPresent())
    <section id="tags" class="card">
      <h2>Tags</h2>
      @template.part.tags(object.tags().get(), "object-tags", object.mayTag(), "bucket", bucket, "key", PageLinks.field(key), "version", version)
    </section>
  @endif
  @if(object.mayWrite() && version.isEmpty())
    <section class="card">
      <h2>Copy or move</h2>
      <form method="post" action="object-copy" class="fields">
        @template.part.hidden("bucket", bucket, "key", PageLinks.field(key))
        <label>Destination <input name="to" required placeholder="bucket/folder/ or bucket/name" spellcheck="false"></label>
        <button name="do" value="copy">Copy</button>
        @if(object.mayDelete())
          <button name="do" value="move">Move</button>
        @endif
      </form>
    </section>
  @endif
</div>
@if(object.isImage())
  <section class="card"><h2>Preview</h2><img class="preview" src="${object.download()}&amp;inline=on" alt="Image preview"></section>
@elseif(!object.text().isEmpty())
  <section class="card">
    <h2>Preview</h2>
    <pre tabindex="0" aria-label="Text preview">${object.text()}</pre>
    @if(head.contentLength() > ObjectPages.MAX_PREVIEW_BYTES)
      <p class="muted">Showing the first ${Amounts.bytes(ObjectPages.MAX_PREVIEW_BYTES)}.</p>
    @endif
  </section>
@endif
@if(versions.isPresent())
  <section class="card"><h2>Versions</h2>${versions.get()}</section>
@endif
