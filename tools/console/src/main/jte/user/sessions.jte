@import dev.kelpfs.admin.ConsoleSession
@import dev.kelpfs.console.login.LoginSession
@import dev.kelpfs.console.page.Amounts
@import java.util.List
@param LoginSession current
@param List<ConsoleSession> shown
@param int total
@if(current.mayAnywhere("iam:ListUsers"))
  @template.user.tabs("sessions")
@endif
<section class="card">
  @template.part.table("Sessions", "User, Last active, Client, Login method, Started, -Revoke", shown.isEmpty(), "No active sessions.", rows = @`
    @for(ConsoleSession session : shown)
      !{boolean isCurrent = session.id().equals(current.id());}
      <tr>
        <th scope="row">${session.user()}</th>
        <td>@if(isCurrent)Current session@else@template.part.time(session.used())@endif</td>
        <td>${session.origin().address()} <span class="muted">${session.origin().browser()}</span></td>
        <td>${session.loginMethod()}</td>
        <td>@template.part.time(session.started())</td>
        <td>
          @if(!isCurrent)
            <form method="post" action="session-revoke">
              @template.part.hidden("id", session.id())
              <button class="danger" aria-label="Revoke session for ${session.user()} from ${session.origin().address()}">Revoke</button>
            </form>
          @endif
        </td>
      </tr>
    @endfor
  `)
  @if(total > shown.size())
    <p>Showing the ${shown.size()} most recently active of ${Amounts.grouped(total)} sessions.</p>
  @endif
</section>
<p class="muted">Sessions expire after 12 hours, after 1 hour of inactivity, or when their access key is deactivated or deleted.</p>
