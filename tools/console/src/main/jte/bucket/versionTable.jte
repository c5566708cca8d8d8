@import dev.kelpfs.console.bucket.Versions
@import dev.kelpfs.console.page.Amounts
@import dev.kelpfs.console.page.Icon
@import dev.kelpfs.console.page.PageLinks
@import java.util.List
@param String bucket
@param String folder
@param List<String> folders
@param List<Versions.Row> rows
@param Versions.Allowed allowed
@template.part.table("Versions", "Name, Status, #Size, Last modified, -Actions", rows.isEmpty() && folders.isEmpty(), "No versions.", rows = @`
  @for(String child : folders)
    <tr>
      <th scope="row"><a class="entry folder" href="${PageLinks.to("versions", "bucket", bucket, "prefix", child)}">@template.part.icon(Icon.FOLDER)${child.substring(folder.length())}</a></th>
      <td></td><td></td><td></td><td></td>
    </tr>
  @endfor
  @for(Versions.Row row : rows)
    <tr>
      <th scope="row">
        @if(row.isMarker())
          <span class="entry muted">@template.part.icon(Icon.TRASH)${row.key().substring(folder.length())}</span>
        @else
          <a class="entry" href="${PageLinks.to("object", "bucket", bucket, "key", row.key(), "version", row.id())}">@template.part.icon(Icon.FILE)${row.key().substring(folder.length())}</a>
        @endif
      </th>
      <td>@template.part.status(row.status())</td>
      <td class="number">@if(!row.isMarker())@template.part.size(row.bytes())@endif</td>
      <td>@template.part.time(row.modified())</td>
      <td>
        <div class="actions">
          @if(!row.isMarker() && !row.isLatest() && allowed.restore())
            <form method="post" action="object-restore">
              @template.part.hidden("bucket", bucket, "key", PageLinks.field(row.key()), "version", row.id())
              <button>Restore</button>
            </form>
          @endif
          @if(allowed.delete())
            <form method="post" action="version-delete">
              @template.part.hidden("bucket", bucket, "key", PageLinks.field(row.key()), "version", row.id())
              @if(row.isMarker())
                <button>${row.isLatest() ? "Undelete" : "Remove marker"}</button>
              @else
                <button class="danger" data-confirm="Permanently delete this version (${Amounts.bytes(row.bytes())})?">Delete version</button>
              @endif
            </form>
          @endif
        </div>
      </td>
    </tr>
  @endfor
`)
