@import dev.kelpfs.console.bucket.BucketPages
@import dev.kelpfs.console.bucket.SettingsTab
@import dev.kelpfs.console.bucket.Tally
@import dev.kelpfs.console.page.Amounts
@import dev.kelpfs.console.page.Icon
@import dev.kelpfs.console.page.PageLinks
@import java.util.List
@param List<BucketPages.Row> rows
@param String next
@param boolean mayCreate
@param String endpoint
@param List<String> openInterfaces
<p class="lead">S3 endpoint: <code>${endpoint}</code></p>
@template.part.openPorts(openInterfaces)
<section class="card">
  @if(mayCreate)
    <form method="post" action="bucket-create" class="line">
      <input name="name" required minlength="3" maxlength="63" pattern="[a-z0-9][a-z0-9.\-]+[a-z0-9]" placeholder="Bucket name"
        aria-label="Bucket name" title="3 to 63 lowercase letters, numbers, periods and hyphens" spellcheck="false">
      <label><input type="checkbox" name="versioning" value="on"> Enable versioning</label>
      <button class="primary">@template.part.icon(Icon.PLUS)Create bucket</button>
    </form>
  @endif
  @template.part.table("Buckets", "Name, #Objects, #Size, Quota, Created, -Actions", rows.isEmpty(),
    mayCreate ? "No buckets yet. A bucket holds objects; create one above." : "You do not have access to any buckets.", rows = @`
    @for(BucketPages.Row row : rows)
      <tr>
        <th scope="row">
          <a class="entry" href="${PageLinks.to("objects", "bucket", row.name())}">@template.part.icon(Icon.BUCKET)${row.name()}</a>
          @for(String feature : row.features())
            <span class="chip">${feature}</span>
          @endfor
        </th>
        <td class="number">${row.tally().map(Tally::number).orElse("–")}</td>
        <td class="number">@if(row.bytes().isPresent())@template.part.size(row.bytes().getAsLong())@else–@endif</td>
        <td>
          @if(row.quotaBytes() > 0)
            <meter min="0" max="${row.quotaBytes()}" high="${row.quotaBytes() / 10 * 9}" value="${row.chargedBytes()}"
              aria-label="${Amounts.bytes(row.chargedBytes())} of ${Amounts.bytes(row.quotaBytes())} used"></meter>
            @template.part.size(row.quotaBytes())
          @else
            <span class="muted">None</span>
          @endif
        </td>
        <td>@template.part.time(row.created())</td>
        <td>
          <div class="actions">
            <a href="${SettingsTab.ACCESS.link(row.name())}" aria-label="Settings of ${row.name()}">Settings</a>
            @if(row.mayDelete())
              <details class="menu danger">
                <summary>Delete</summary>
                <form method="post" action="bucket-delete" class="stack">
                  @template.part.hidden("name", row.name())
                  <p>Permanently deletes the bucket, ${row.tally().map(Tally::toString).orElse("all objects")} and all previous versions. This action cannot be undone.</p>
                  <label>Type the bucket name to confirm <input name="confirmation" required autocomplete="off" spellcheck="false"></label>
                  <button class="danger">Delete ${row.name()}</button>
                </form>
              </details>
            @endif
          </div>
        </td>
      </tr>
    @endfor
  `)
  @template.part.more(!next.isEmpty(), PageLinks.to("buckets", "from", next))
</section>
