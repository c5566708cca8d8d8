@import dev.kelpfs.console.page.Icon
@param Icon icon
@param String text
<p class="empty">@template.part.icon(icon)<span>${text}</span></p>
