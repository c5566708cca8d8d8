@import dev.kelpfs.console.page.Icon
@import dev.kelpfs.console.page.PageLinks
@import dev.kelpfs.console.user.ClientSettings
@param ClientSettings settings
<section class="health warning">
  @template.part.icon(Icon.KEY)
  <h2>Save the secret key now</h2>
  <p>You cannot view it again later.</p>
</section>
<section class="card">
  <dl class="properties credentials">
    <dt>Endpoint</dt><dd>@template.part.copy("Endpoint", settings.endpoint())</dd>
    <dt>Access key</dt><dd>@template.part.copy("Access key", settings.accessKey())</dd>
    <dt>Secret key</dt><dd>@template.part.copy("Secret key", settings.secretKey())</dd>
  </dl>
  @if(settings.scope().isPresent())
    <p class="muted">${settings.scope().get().access().title()} in bucket <strong>${settings.scope().get().bucket()}</strong>. The key cannot change bucket settings, such as lifecycle rules.</p>
  @endif
</section>
<div class="columns wide">
  @for(ClientSettings.Snippet snippet : settings.snippets())
    <section class="card snippet">
      <h2>${snippet.title()}</h2>
      <p class="muted">${snippet.usage()}, then try <code>${snippet.example()}</code></p>
      <pre tabindex="0" aria-label="${snippet.title()}" data-copy>${snippet.text()}</pre>
      <button type="button" aria-label="Copy ${snippet.title()}" data-copy-button hidden>@template.part.icon(Icon.COPY)Copy</button>
      <a class="button" href="${snippet.dataUrl()}" download="${snippet.fileName()}">@template.part.icon(Icon.DOWNLOAD)Download ${snippet.fileName()}</a>
    </section>
  @endfor
</div>
<p><a class="button primary" href="${PageLinks.to("user", "name", settings.user())}">Done</a></p>
