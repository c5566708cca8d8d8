@import dev.kelpfs.console.page.Status
@param String bucket
@param String status
@param boolean mayChange
!{boolean isOn = status.equals("Enabled");}
<p>
  @template.part.status(isOn ? Status.good("Enabled") : Status.neutral(status.isEmpty() ? "Not enabled" : status))
  ${isOn ? "Overwritten and deleted objects are kept as previous versions." : "Overwriting or deleting an object creates no previous version."}
</p>
@if(mayChange)
  <form method="post" action="bucket-versioning" class="line foot">
    @template.part.hidden("bucket", bucket)
    <button name="to" value="${isOn ? "Suspended" : "Enabled"}" class="primary">${isOn ? "Suspend versioning" : "Enable versioning"}</button>
  </form>
@endif
