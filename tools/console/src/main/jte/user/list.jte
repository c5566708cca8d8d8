@import dev.kelpfs.console.page.Icon
@import dev.kelpfs.console.page.PageLinks
@import dev.kelpfs.identity.protocol.ResponseDocument
@import java.time.Instant
@import java.util.List
@import java.util.Map
@param List<ResponseDocument> users
@param String next
@param Map<String, String> roles
@param boolean mayCreate
@template.user.tabs("users")
<section class="card">
  @if(mayCreate)
    <form method="post" action="user-create" class="fields">
      <label>User name <input name="name" required maxlength="64" pattern="[A-Za-z0-9_+=,.@\-]+" spellcheck="false"></label>
      <label>Permissions
        <select name="role">
          @for(Map.Entry<String, String> role : roles.entrySet())
            <option value="${role.getKey()}">${role.getValue()}</option>
          @endfor
        </select>
      </label>
      <button class="primary">@template.part.icon(Icon.PLUS)Create user</button>
    </form>
  @endif
  @template.part.table("Users", "Name, Created, ARN", users.isEmpty(), "No users yet.", rows = @`
    @for(ResponseDocument user : users)
      <tr>
        <th scope="row"><a class="entry" href="${PageLinks.to("user", "name", user.text("UserName"))}">@template.part.icon(Icon.USER)${user.text("UserName")}</a></th>
        <td>@template.part.time(Instant.parse(user.text("CreateDate")))</td>
        <td><code>${user.text("Arn")}</code></td>
      </tr>
    @endfor
  `)
  @template.part.more(!next.isEmpty(), PageLinks.to("users", "after", next))
</section>
