@import dev.kelpfs.console.page.Status
@import dev.kelpfs.console.user.PolicySimulatorPage
@import java.util.List
@param String user
@param String bucket
@param List<PolicySimulatorPage.Result> results
<section id="simulator" class="card">
  <h2>Policy simulator for ${user}</h2>
  <form method="get" action="user#simulator" class="line">
    @template.part.hidden("name", user)
    <input name="bucket" value="${bucket}" required placeholder="Bucket" aria-label="Bucket" spellcheck="false">
    <button>Run simulation</button>
  </form>
  @if(!results.isEmpty())
    @template.part.table("Simulation results", "Action, Decision, Reason", false, "", rows = @`
      @for(PolicySimulatorPage.Result result : results)
        <tr>
          <th scope="row">${result.action()}</th>
          <td>@template.part.status(result.isAllowed() ? Status.good("Allowed") : Status.bad("Denied"))</td>
          <td class="muted wrap">${result.reason()}</td>
        </tr>
      @endfor
    `)
  @endif
</section>
