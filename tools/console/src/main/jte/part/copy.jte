@import dev.kelpfs.console.page.Icon
@param String label
@param String text
<p class="copy">
  <input readonly value="${text}" aria-label="${label}" data-copy>
  <button type="button" aria-label="Copy ${label}" data-copy-button hidden>@template.part.icon(Icon.COPY)Copy</button>
</p>
