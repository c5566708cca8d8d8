@import dev.kelpfs.console.jobs.Job
@import dev.kelpfs.console.page.Icon
@import dev.kelpfs.console.page.Status
@import gg.jte.Content
@import java.util.List
@param Content repairs
@param List<Job> jobs
@param boolean mayRepair
${repairs}
<section class="card">
  <h2>Jobs</h2>
  <p>Jobs keep running if you close this page.</p>
  @if(mayRepair)
    <div class="line">
      @template.part.job("repair", "Repair replicas now")
      @template.part.job("vacuum-all", "Vacuum all volumes")
      @template.part.job("balance", "Rebalance volumes")
    </div>
  @endif
  @if(jobs.isEmpty())
    @template.part.empty(Icon.TRAY, "No jobs have been run since the console started.")
  @endif
  @for(Job job : jobs)
    <div class="job">
      <h3>
        <code>${job.command()}</code>
        @template.part.status(job.result().map(result -> result.isDone() ? Status.good("Succeeded") : Status.bad("Failed")).orElse(Status.warning("Running")))
      </h3>
      <p class="muted">Started @template.part.time(job.started()) by ${job.user()}</p>
      <pre tabindex="0" aria-label="Output of job ${job.number()}">${job.text()}</pre>
    </div>
  @endfor
</section>
