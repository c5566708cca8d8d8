@import dev.kelpfs.admin.health.MasterReports
@import dev.kelpfs.admin.health.RepairRow
@import dev.kelpfs.console.jobs.RepairTable
@import dev.kelpfs.console.page.Amounts
@import dev.kelpfs.console.page.Status
@import java.time.Instant
@param RepairTable table
@param boolean mayRepair
!{MasterReports reports = table.reports();}
<section class="card">
  <h2>Automatic repairs</h2>
  <p>If a server stays down past the grace period, its replicas are rebuilt on other servers. ${table.backlog()}</p>
  @for(String pause : table.pauses())
    <p class="problem">${pause}</p>
  @endfor
  @template.part.table("Automatic repairs", "Status, Description, Progress, -Actions", table.stuck().isEmpty() && table.repairs().isEmpty(), "No repairs needed.", rows = @`
    @for(String text : table.stuck())
      <tr><td>@template.part.status(Status.bad("Action required"))</td><td>${text}</td><td></td><td></td></tr>
    @endfor
    @for(RepairRow repair : table.repairs())
      <tr>
        <td>@template.part.status(RepairTable.status(repair)) @if(!repair.time().isEmpty())@template.part.time(Instant.parse(repair.time()))@endif</td>
        <td>${repair.text()}</td>
        <td>
          @if(repair.bytes() > 0 && repair.state().equals("running"))
            <meter min="0" max="${repair.bytes()}" value="${repair.copied()}" aria-label="${Amounts.bytes(repair.copied())} copied"></meter>
            ${RepairTable.progress(repair)}
          @elseif(repair.bytes() > 0)
            @template.part.size(repair.bytes())
          @endif
        </td>
        <td>
          @if(mayRepair)
            <div class="actions">
              @if(repair.state().equals("waiting") || repair.state().equals("postponed"))
                @template.jobs.repairButton("first", "Prioritize", repair.volume())
              @endif
              @if(repair.state().equals("waiting") || repair.state().equals("running"))
                @template.jobs.repairButton("cancel", repair.state().equals("running") ? "Cancel" : "Postpone 1 hour", repair.volume())
              @endif
            </div>
          @endif
        </td>
      </tr>
    @endfor
  `)
  @if(mayRepair)
    <form method="post" action="repairs-change" class="fields">
      <label>MiB/s per repair (0 uses -repairMBps)
        <input type="number" name="speed" min="0" max="1048576" value="${reports.instructions().getBytesPerSecond() >> 20}">
      </label>
      <button name="change" value="MBps">Set limit</button>
      <button name="change" value="${reports.areRepairsPaused() ? "resume" : "pause"}">${reports.areRepairsPaused() ? "Resume repairs" : "Pause repairs"}</button>
    </form>
  @endif
</section>
