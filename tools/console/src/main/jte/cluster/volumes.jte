@import dev.kelpfs.console.cluster.VolumesPage
@import gg.jte.Content
@param VolumesPage.Filter filter
@param String count
@param Content table
@param String nextLink
<section class="card">
  <form method="get" action="volumes" class="line">
    <input type="search" name="bucket" value="${filter.bucket()}" placeholder="Bucket" aria-label="Filter by bucket">
    <input name="server" value="${filter.server()}" placeholder="Server" aria-label="Filter by server">
    <select name="state" aria-label="Filter by status">
      @for(VolumesPage.State state : VolumesPage.State.values())
        <option value="${state}" selected="${state == filter.state()}">${state.text()}</option>
      @endfor
    </select>
    <button>Filter</button>
  </form>
  ${table}
  <p class="muted">${count}</p>
  @template.part.more(!nextLink.isEmpty(), nextLink)
</section>
