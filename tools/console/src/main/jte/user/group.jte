@import dev.kelpfs.console.page.PageLinks
@import gg.jte.Content
@import java.util.List
@param String name
@param List<String> members
@param String next
@param Content policies
@template.part.breadcrumb("Users", "users", "Groups", "groups")
<section class="card">
  <h2>Members</h2>
  @template.part.table("Members", "User, -Actions", members.isEmpty(), "No members.", rows = @`
    @for(String member : members)
      <tr>
        <th scope="row"><a href="${PageLinks.to("user", "name", member)}">${member}</a></th>
        <td>
          <form method="post" action="group-remove-user">
            @template.part.hidden("group", name, "user", member)
            <button>Remove</button>
          </form>
        </td>
      </tr>
    @endfor
  `)
  @template.part.more(!next.isEmpty(), PageLinks.to("group", "name", name, "after", next))
  <form method="post" action="group-add-user" class="line foot">
    @template.part.hidden("group", name)
    <input name="user" required placeholder="User name" aria-label="User name" spellcheck="false">
    <button>Add user</button>
  </form>
</section>
${policies}
<details class="menu danger">
  <summary>Delete group</summary>
  <form method="post" action="group-delete" class="stack">
    @template.part.hidden("name", name)
    <p>Members are not deleted, but lose the group's permissions.</p>
    <button class="danger">Delete ${name}</button>
  </form>
</details>
