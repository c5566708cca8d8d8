@import dev.kelpfs.console.bucket.ObjectList
@import dev.kelpfs.console.bucket.Tally
@import dev.kelpfs.console.page.Amounts
@import dev.kelpfs.console.page.Icon
@import dev.kelpfs.console.page.PageLinks
@import java.util.Optional
@param ObjectList.Listing listing
!{String bucket = listing.bucket(); String prefix = listing.prefix();}
@template.bucket.header(bucket, prefix, "objects")
@if(!listing.deletedSince().isEmpty())
  <p><a class="button" href="${PageLinks.to("deleted", "bucket", bucket, "prefix", prefix, "since", listing.deletedSince())}">Undo the deletion</a></p>
@endif
@if(listing.mayWrite())
  <section class="drop" data-upload="${bucket}" data-prefix="${listing.folder()}" hidden>
    <p>
      @template.part.icon(Icon.UPLOAD)<span>Drag and drop files or folders here</span>
      <label class="button primary">Upload files<input type="file" multiple class="visually-hidden"></label>
      <label class="button">Upload folder<input type="file" webkitdirectory class="visually-hidden"></label>
    </p>
    <ul class="uploads" aria-live="polite"></ul>
  </section>
@endif
<section class="card">
  <div class="toolbar">
    <form method="get" action="objects" class="line">
      @template.part.hidden("bucket", bucket)
      <input type="search" name="prefix" value="${prefix}" aria-label="Find objects by prefix" placeholder="Find objects by prefix">
      <button>Search</button>
    </form>
    @if(listing.mayWrite())
      <form method="post" action="folder-create" class="line">
        @template.part.hidden("bucket", bucket, "prefix", PageLinks.field(listing.folder()))
        <input name="name" required placeholder="Folder name" aria-label="Folder name" spellcheck="false">
        <button>@template.part.icon(Icon.PLUS)New folder</button>
      </form>
    @endif
  </div>
  @if(listing.rows().isEmpty())
    @template.part.empty(Icon.FOLDER, listing.mayWrite() ? "No objects. Upload a file to get started." : "No objects.")
  @else
    <form method="post" action="objects-delete">
      @template.part.hidden("bucket", bucket, "prefix", PageLinks.field(prefix))
      <div class="table-scroll">
        <table class="files">
          <thead>
            <tr>
              @if(listing.mayDelete())
                <td class="select"><input type="checkbox" aria-label="Select all" data-select-all hidden></td>
              @endif
              @for(ObjectList.Column column : ObjectList.Column.values())
                <th scope="col" class="${column == ObjectList.Column.SIZE ? "number" : null}" aria-sort="${listing.direction(column).orElse(null)}">
                  <a href="${listing.sortedBy(column)}">${column.title()}</a>
                </th>
              @endfor
            </tr>
          </thead>
          <tbody>
            @for(ObjectList.Row row : listing.rows())
              !{String name = row.key().substring(listing.folder().length());}
              <tr>
                @if(listing.mayDelete())
                  <td class="select"><input type="checkbox" name="${row.isFolder() ? "folder" : "key"}" value="${PageLinks.field(row.key())}" aria-label="Select ${name}"></td>
                @endif
                @if(row.isFolder())
                  !{Optional<Tally> tally = listing.tally(row.key());}
                  <th scope="row">
                    <a class="entry folder" href="${PageLinks.to("objects", "bucket", bucket, "prefix", row.key())}">@template.part.icon(Icon.FOLDER)${name}</a>
                    <span class="muted nowrap">${tally.map(Tally::objectsText).orElse("")}</span>
                  </th>
                  <td class="number">${tally.map(Tally::size).orElse("–")}</td>
                  <td></td>
                @else
                  <th scope="row"><a class="entry file" href="${PageLinks.to("object", "bucket", bucket, "key", row.key())}">@template.part.icon(Icon.FILE)${name}</a></th>
                  <td class="number">@template.part.size(row.bytes())</td>
                  <td>@template.part.time(row.modified())</td>
                @endif
              </tr>
            @endfor
          </tbody>
        </table>
      </div>
      <div class="line foot">
        @if(listing.mayDelete())
          <button class="danger">@template.part.icon(Icon.TRASH)Delete selected</button>
        @endif
        <a class="button" href="${PageLinks.to("download-folder", "bucket", bucket, "prefix", prefix)}">@template.part.icon(Icon.DOWNLOAD)Download as ZIP</a>
        <span class="muted">${listing.tally(prefix).map(Tally::toString).orElse("")}</span>
      </div>
    </form>
  @endif
  @if(listing.isPartlySorted())
    <p class="muted">Only the first ${Amounts.grouped(ObjectList.MAX_SORTED)} names are sorted and shown. Narrow the prefix, or sort by name.</p>
  @endif
  @template.part.more(!listing.nextLink().isEmpty(), listing.nextLink())
</section>
