@import dev.kelpfs.console.cluster.Check
@import dev.kelpfs.console.cluster.DiagnosticsPage
@import dev.kelpfs.console.page.Icon
@import java.util.Optional
@param String target
@param String user
@param Optional<DiagnosticsPage.Findings> findings
@param boolean mayRun
<p class="lead">Find out why a write fails. Checks run in the same order as for a real write.</p>
<form method="get" action="diagnostics" class="card fields">
  <label>Bucket, path or request ID <input name="target" value="${target}" required placeholder="photos or /buckets/a/b.txt" spellcheck="false"></label>
  <label>User (optional) <input name="user" value="${user}" spellcheck="false"></label>
  <button class="primary">Run checks</button>
</form>
@if(findings.isPresent())
  !{DiagnosticsPage.Findings found = findings.get();}
  @if(found.rejected().isPresent())
    <p class="problem">${found.rejected().get().text()}</p>
    <p>Request time: @template.part.time(found.rejected().get().time()). Current check results:</p>
  @endif
  @if(found.firstFailure().isPresent())
    !{Check failure = found.firstFailure().get();}
    <section class="health bad">
      @template.part.icon(Icon.ALERT)
      <h2>Write blocked: ${failure.reason()}</h2>
      <p>${failure.nextStep()}.</p>
      @if(failure.remedy().orElse(null) instanceof Check.Remedy.Open open)
        <p><a class="button" href="${open.page()}">${open.text()}</a></p>
      @elseif(mayRun && failure.remedy().orElse(null) instanceof Check.Remedy.Run run)
        @template.part.job(run.action(), run.text(), run.field(), run.value())
      @endif
    </section>
  @else
    <section class="health good">
      @template.part.icon(Icon.CHECK)
      <h2>All checks passed</h2>
      <p>Writes to ${found.target()} should succeed.</p>
    </section>
  @endif
  <ol class="card checks">
    @for(Check check : found.checks())
      <li><strong>${check.question()}</strong> @template.part.status(DiagnosticsPage.status(check.verdict()))<br>${check.reason()}</li>
    @endfor
  </ol>
  @if(!found.command().isEmpty())
    <p class="muted">Equivalent CLI command: <code>${found.command()}</code></p>
  @endif
@elseif(!target.isEmpty())
  @template.part.empty(Icon.SEARCH, "No rejected write request found with this ID. S3 gateways retain them for one hour.")
@endif
