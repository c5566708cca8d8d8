@import dev.kelpfs.console.SearchPage
@import java.util.List
@param List<SearchPage.Hit> hits
<section class="card">
  @template.part.table("Results", "Name, Type", hits.isEmpty(),
    "No results. Search by bucket, bucket/object, setting, user, server, volume ID, or the ID of a rejected request.", rows = @`
    @for(SearchPage.Hit hit : hits)
      <tr><th scope="row"><a href="${hit.address()}">${hit.name()}</a></th><td class="muted">${hit.type()}</td></tr>
    @endfor
  `)
</section>
