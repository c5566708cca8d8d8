@import dev.kelpfs.console.page.Status
@param Status status
<span class="state ${status.kind()}">${status.text()}</span>