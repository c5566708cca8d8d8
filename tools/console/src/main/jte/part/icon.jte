@import dev.kelpfs.console.page.Icon
@param Icon icon
<svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d="${icon.path()}"></path></svg>