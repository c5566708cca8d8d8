@import dev.kelpfs.console.page.Icon
@import dev.kelpfs.console.page.PageLinks
@param String address
<a class="entry" href="${PageLinks.to("flags", "server", address)}" title="Version and flags">@template.part.icon(Icon.SERVER)${address}</a>
