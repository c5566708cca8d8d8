@import dev.kelpfs.console.page.Amounts
@import java.time.Instant
@param Instant time
<time datetime="${time.toString()}" title="${Amounts.utc(time)} UTC">${Amounts.utc(time)}</time>