@import dev.kelpfs.console.cluster.ReplicationPage
@import dev.kelpfs.console.page.Amounts
@import dev.kelpfs.console.page.PageLinks
@import dev.kelpfs.s3.notification.DeliveryStatus
@import java.util.List
@import java.util.Map
@param List<ReplicationPage.Job> jobs
@param List<DeliveryStatus> destinations
@param boolean mayRepair
<p class="lead">Outbound replication by <code>weed filer.sync</code>, <code>filer.backup</code> and remote storage mounts.</p>
<section class="card">
  @template.part.table("Replication jobs", "Source, Destination, Status, #Lag, #Pending, #Replicated, -Actions", jobs.isEmpty(),
    "No replication jobs. To set one up, see weed help filer.sync and weed help filer.backup.", rows = @`
    @for(ReplicationPage.Job job : jobs)
      <tr>
        <th scope="row">${job.source()}</th>
        <td class="wrap">${job.target()}</td>
        <td class="wrap">
          @template.part.status(job.status()) ${job.problem()}
          @if(!job.failures().isEmpty())
            <details class="menu">
              <summary>Failed paths</summary>
              @for(Map.Entry<String, String> failure : job.failures().entrySet())
                <form method="post" action="replication-change" class="stack">
                  @template.part.hidden("job", job.name(), "path", PageLinks.field(failure.getKey()))
                  <p>${failure.getKey()}: ${failure.getValue()}</p>
                  @if(mayRepair)
                    <p><button name="to" value="skip">Skip until next change</button></p>
                  @endif
                </form>
              @endfor
            </details>
          @endif
        </td>
        <td class="number">${Amounts.span(job.lag())}</td>
        <td class="number">${Amounts.grouped(job.pending())}</td>
        <td class="number">${Amounts.grouped(job.applied())}</td>
        <td>
          @if(mayRepair)
            <form method="post" action="replication-change" class="actions">
              @template.part.hidden("job", job.name())
              <button name="to" value="${job.isPaused() ? "resume" : "pause"}">${job.isPaused() ? "Resume" : "Pause"}</button>
              @if(job.failedPaths() > 0)
                <button name="to" value="retry">Retry</button>
              @endif
              @if(job.isStale())
                <button name="to" value="remove">Remove</button>
              @endif
            </form>
          @endif
        </td>
      </tr>
    @endfor
  `)
</section>
<section class="card">
  <h2>Event notification destinations</h2>
  @template.part.table("Event notification destinations", "Name, Type, Endpoint, Status, #Lag", destinations.isEmpty(),
    "No event destinations. Add one with s3.events in weed shell.", rows = @`
    @for(DeliveryStatus destination : destinations)
      <tr>
        <th scope="row">${destination.target()}</th>
        <td>${destination.kind()}</td>
        <td class="wrap">${destination.place()}</td>
        <td class="wrap">@template.part.status(ReplicationPage.status(destination)) ${destination.problem()}</td>
        <td class="number">${destination.behind().map(Amounts::span).orElse("–")}</td>
      </tr>
    @endfor
  `)
</section>
