@import dev.kelpfs.admin.health.Problem
@import dev.kelpfs.console.bucket.StorageSummary
@import dev.kelpfs.console.cluster.Chart
@import dev.kelpfs.console.cluster.ClusterStatus
@import dev.kelpfs.console.cluster.OverviewPage
@import dev.kelpfs.console.cluster.ServerStates
@import dev.kelpfs.console.page.Amounts
@import dev.kelpfs.console.page.Icon
@import dev.kelpfs.repair.ec.SpaceUsage
@import java.util.List
@param OverviewPage.Summary summary
@param List<Chart> charts
@param boolean isDay
@param boolean mayRepair
!{ClusterStatus view = summary.cluster(); List<Problem> problems = view.health().problems(); SpaceUsage usage = summary.usage();}
@if(problems.isEmpty())
  <section class="health good">
    @template.part.icon(Icon.CHECK)
    <h2>Healthy</h2>
    <p>${Amounts.count(view.topology().servers().size(), "volume server")} online, and no replica or shard is missing.</p>
  </section>
@else
  <section class="health ${problems.getFirst().severity() == Problem.Severity.CRITICAL ? "bad" : "warning"}">
    @template.part.icon(Icon.ALERT)
    <h2>Degraded: ${Amounts.count(problems.size(), "issue")}</h2>
    <ul>
      @for(Problem problem : problems)
        <li data-check="${problem.check().label()}">${OverviewPage.sentence(problem.text())}</li>
      @endfor
    </ul>
    <div class="line">
      <a class="button" href="servers">View servers</a>
      @if(view.isUnderReplicated() || view.masters().areRepairsPaused())
        <a class="button" href="volumes?state=UNDER_REPLICATED">View volumes</a>
        <a class="button" href="repairs">View repairs</a>
      @endif
      @if(mayRepair && !view.health().corruption().byServer().isEmpty())
        @template.part.job("corrupt-files", "List corrupt files")
      @endif
    </div>
  </section>
@endif
@template.part.openPorts(summary.openInterfaces())
<dl class="tiles">
  <div class="card">
    <dt>@template.part.icon(Icon.BUCKET)Buckets</dt>
    <dd><a href="buckets">${summary.storage().map(StorageSummary::bucketsText).orElse("–")}</a></dd>
  </div>
  <div class="card">
    <dt>@template.part.icon(Icon.FILE)Objects</dt>
    <dd>${summary.storage().map(storage -> storage.objects().number()).orElse("–")}</dd>
  </div>
  <div class="card">
    <dt>@template.part.icon(Icon.DISK)Stored</dt>
    <dd>@template.part.size(summary.storedBytes())</dd>
  </div>
  <div class="card">
    <dt>@template.part.icon(Icon.SHIELD)Redundancy</dt>
    <dd>${summary.redundancy().title()}</dd>
    <dd class="muted">${summary.redundancy().explanation()}</dd>
  </div>
</dl>
<div class="columns">
  <section class="card">
    <h2>Connect</h2>
    @if(summary.storage().isPresent())
      @template.part.copy("S3 endpoint", summary.storage().get().endpoint())
      <p class="muted">Region <code>us-east-1</code>, path-style addressing. Clients need an <a href="keys">access key</a>.</p>
    @else
      <p class="muted">S3 is unavailable. If the cluster has no gateway, start one with <code>weed s3</code>, or start the server with <code>-s3</code>.</p>
    @endif
  </section>
  @if(summary.disks().isPresent())
    !{ServerStates.Space disks = summary.disks().get(); long used = 100 * disks.used() / disks.all();}
    <section class="card capacity">
      <h2>Capacity</h2>
      <meter min="0" max="100" high="85" value="${used}" aria-label="${used}% used"></meter>
      <p>
        <strong>@template.part.size(disks.free()) free</strong> of @template.part.size(disks.all())
        @if(summary.growth().isPresent())
          · growing by <span class="nowrap">${Amounts.bytes((long) summary.growth().get().bytesPerDay())}</span> per day
          · <strong>full in about ${Amounts.span(summary.growth().get().untilFull())}</strong>
        @endif
      </p>
      <p class="muted">Kelp uses @template.part.size(usage.rawBytes()) of disk space for @template.part.size(usage.logicalBytes()) of data.
        @if(usage.garbageBytes() > 0)
          A vacuum can reclaim up to @template.part.size(usage.garbageBytes()).
        @endif
      </p>
    </section>
  @endif
</div>
<section class="card">
  <div class="head">
    <h2>Requests</h2>
    <nav aria-label="Time range">
      <ul class="segmented">
        @template.part.tab("1 hour", "./", !isDay)
        @template.part.tab("24 hours", "?range=day", isDay)
      </ul>
    </nav>
  </div>
  <div class="charts">
    @for(Chart chart : charts)
      @template.cluster.chart(chart)
    @endfor
  </div>
</section>
