@import dev.kelpfs.console.bucket.RecoveryPages
@param RecoveryPages.Plan plan
@param String at
@template.part.breadcrumb("Recovery", "recovery")
<section class="card">
  <form method="get" action="restore" class="line">
    @template.part.hidden("path", plan.request().getPath(), "at", at, "snapshot", plan.request().getSnapshot())
    @template.recovery.options(plan.request())
    <button>Update preview</button>
  </form>
  @template.recovery.plan(plan)
</section>
