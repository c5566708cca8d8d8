@import dev.kelpfs.console.page.Icon
@import dev.kelpfs.console.page.PageLinks
@import java.util.List
@param List<String> groups
@param String next
@template.user.tabs("groups")
<section class="card">
  <form method="post" action="group-create" class="line">
    <input name="name" required maxlength="128" pattern="[A-Za-z0-9_+=,.@\-]+" placeholder="Group name" aria-label="Group name" spellcheck="false">
    <button class="primary">@template.part.icon(Icon.PLUS)Create group</button>
  </form>
  @template.part.table("Groups", "Name", groups.isEmpty(), "No groups yet. Members of a group share its policies.", rows = @`
    @for(String group : groups)
      <tr><th scope="row"><a class="entry" href="${PageLinks.to("group", "name", group)}">@template.part.icon(Icon.USERS)${group}</a></th></tr>
    @endfor
  `)
  @template.part.more(!next.isEmpty(), PageLinks.to("groups", "after", next))
</section>
