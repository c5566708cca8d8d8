@import dev.kelpfs.console.login.LoginSession
@import dev.kelpfs.console.page.PageLinks
@import dev.kelpfs.console.page.Status
@import dev.kelpfs.console.user.KeyPages
@import java.util.List
@param LoginSession session
@param List<KeyPages.Key> keys
@template.part.table("Access keys", "Access key ID, User, Status, Last used, -Actions", keys.isEmpty(), "No access keys.", rows = @`
  @for(KeyPages.Key key : keys)
    <tr>
      <th scope="row"><code>${key.id()}</code></th>
      <td><a href="${PageLinks.to("user", "name", key.user())}">${key.user()}</a></td>
      <td>@template.part.status(key.isActive() ? Status.good("Active") : Status.warning("Inactive"))</td>
      <td>@if(key.lastUse().isPresent())@template.part.time(key.lastUse().get())@else<span class="muted">${key.isUseKnown() ? "Never" : "–"}</span>@endif</td>
      <td>
        @if(key.id().equals(session.key().id()))
          <span class="muted">Used by this session</span>
        @elseif(session.mayAnywhere("iam:UpdateAccessKey"))
          <form method="post" action="key-change" class="actions">
            @template.part.hidden("user", key.user(), "key", key.id())
            <button name="to" value="${key.isActive() ? "Inactive" : "Active"}">${key.isActive() ? "Deactivate" : "Activate"}</button>
            <button name="to" value="Deleted" class="danger" data-confirm="Delete this access key? Applications that use it will lose access.">Delete</button>
          </form>
        @endif
      </td>
    </tr>
  @endfor
`)
