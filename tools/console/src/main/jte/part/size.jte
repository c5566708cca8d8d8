@import dev.kelpfs.console.page.Amounts
@param long bytes
<data value="${bytes}" title="${Amounts.grouped(bytes)} bytes">${Amounts.bytes(bytes)}</data>