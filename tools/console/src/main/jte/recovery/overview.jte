@import dev.kelpfs.console.bucket.RecoveryPages
@import dev.kelpfs.console.page.Amounts
@import dev.kelpfs.console.page.PageLinks
@import dev.kelpfs.wire.kelp.RecoveryStatus
@import java.time.Duration
@import java.time.Instant
@import java.util.List
@param RecoveryStatus status
@param List<RecoveryPages.Snapshot> snapshots
@param String buckets
@param boolean mayPurge
<div class="columns">
  <section class="card">
    <h2>Retention windows</h2>
    @template.part.table("Retention windows", "Path, Window", isEmpty = status.getState().getRulesCount() == 0, emptyText = "Deleted data is not kept. Set a window with fs.retention -window=24h.", rows = @`
      @for(var rule : status.getState().getRulesList())
        <tr><th scope="row">${rule.getPath()}</th><td>${rule.getWindowSeconds() == 0 ? "Off" : Amounts.span(Duration.ofSeconds(rule.getWindowSeconds()))}</td></tr>
      @endfor
    `)
  </section>
  <section class="card">
    <h2>Held data</h2>
    @template.part.table("Held data", "Bucket, #Size", isEmpty = status.getHeldCount() == 0, "No deleted data is held.", rows = @`
      @for(var usage : status.getHeldList())
        <tr>
          <th scope="row">
            @if(usage.getBucket().isEmpty())
              Outside buckets
            @else
              <a href="${PageLinks.to("deleted", "bucket", usage.getBucket())}">${usage.getBucket()}</a>
            @endif
          </th>
          <td class="number">@template.part.size(usage.getBytes())</td>
        </tr>
      @endfor
    `)
  </section>
</div>
<section class="card">
  <h2>Snapshots</h2>
  @template.part.table("Snapshots", "Snapshot, Created, #Held only here, -Actions", snapshots.isEmpty(), "No snapshots.", rows = @`
    @for(RecoveryPages.Snapshot row : snapshots)
      <tr>
        <th scope="row">@if(row.link().isEmpty())${row.shownPath()}@else<a href="${row.link()}">${row.shownPath()}</a>@endif</th>
        <td>@template.part.time(Instant.ofEpochSecond(row.snapshot().getCreatedEpochSeconds()))</td>
        <td class="number">@template.part.size(row.bytes())</td>
        <td>
          <div class="actions">
            <a href="${PageLinks.to("restore", "path", row.snapshot().getPath(), "snapshot", row.snapshot().getName())}">Preview restore</a>
            @if(mayPurge)
              <form method="post" action="snapshot-delete">
                @template.part.hidden("path", PageLinks.field(row.snapshot().getPath()), "name", PageLinks.field(row.snapshot().getName()))
                <button class="danger" data-confirm="Delete this snapshot permanently?">Delete</button>
              </form>
            @endif
          </div>
        </td>
      </tr>
    @endfor
  `)
  <form method="post" action="snapshot-create" class="fields">
    <label>Directory <input name="path" required placeholder="${buckets}/photos" spellcheck="false"></label>
    <label>Name <input name="name" required spellcheck="false"></label>
    <button class="primary">Create snapshot</button>
  </form>
</section>
