@import dev.kelpfs.console.bucket.ProtectionSettings
@import dev.kelpfs.console.page.Status
@param String bucket
@param ProtectionSettings.Lock lock
@param boolean mayChange
<p>
  @template.part.status(lock.isEnabled() ? Status.good("Enabled") : Status.neutral("Not enabled"))
  ${lock.isEnabled() ? lock.toString() : "Object Lock prevents versions from being deleted during a retention period. It requires versioning, and cannot be disabled again."}
</p>
@if(mayChange)
  <form method="post" action="bucket-lock" class="fields">
    @template.part.hidden("bucket", bucket)
    <label>Default retention
      <select name="mode">
        <option value="">None</option>
        <option value="GOVERNANCE" selected="${lock.mode().equals("GOVERNANCE")}">Governance</option>
        <option value="COMPLIANCE" selected="${lock.mode().equals("COMPLIANCE")}">Compliance</option>
      </select>
    </label>
    <label>Period <input name="period" type="number" min="1" value="${lock.period() == 0 ? "" : String.valueOf(lock.period())}"></label>
    <label>Unit
      <select name="unit"><option value="day">Days</option><option value="year" selected="${lock.isInYears()}">Years</option></select>
    </label>
    <button class="primary" data-confirm="Object Lock cannot be disabled again. Continue?">${lock.isEnabled() ? "Save retention" : "Enable Object Lock"}</button>
  </form>
  <p class="muted">The retention applies to new versions. In governance mode, users with <code>s3:BypassGovernanceRetention</code> can
    still delete them. In compliance mode, no user can, not even an administrator.</p>
@endif
