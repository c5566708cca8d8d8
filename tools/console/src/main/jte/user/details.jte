@import dev.kelpfs.console.login.LoginSession
@import dev.kelpfs.console.page.Icon
@import dev.kelpfs.console.page.PageLinks
@import dev.kelpfs.console.user.KeyPages
@import gg.jte.Content
@import java.util.List
@import java.util.Optional
@param LoginSession session
@param String name
@param boolean isOwn
@param List<String> groups
@param List<KeyPages.Key> keys
@param Content policies
@param Optional<Content> simulator
@if(session.mayAnywhere("iam:ListUsers"))
  @template.part.breadcrumb("Users", "users")
@endif
<dl class="properties">
  <dt>Groups</dt>
  <dd>
    ${groups.isEmpty() ? "None" : ""}
    @for(String group : groups)
      @if(session.mayAnywhere("iam:GetGroup"))<a href="${PageLinks.to("group", "name", group)}">${group}</a>@else${group}@endif
    @endfor
  </dd>
  @if(isOwn)
    <dt>Console</dt><dd><a href="sessions">Your sessions</a></dd>
  @endif
</dl>
<section class="card">
  <h2>Access keys</h2>
  @template.user.keyTable(session, keys)
  @if(session.mayAnywhere("iam:CreateAccessKey"))
    <form method="post" action="key-create" class="line foot">
      @template.part.hidden("user", name)
      <button class="primary">@template.part.icon(Icon.PLUS)Create access key</button>
    </form>
  @endif
</section>
${policies}
@if(simulator.isPresent())
  ${simulator.get()}
@endif
@if(!isOwn && session.mayAnywhere("iam:DeleteUser"))
  <details class="menu danger">
    <summary>Delete user</summary>
    <form method="post" action="user-delete" class="stack">
      @template.part.hidden("name", name)
      <p>Applications that use access keys belonging to ${name} will lose access immediately.</p>
      <button class="danger">Delete ${name}</button>
    </form>
  </details>
@endif
