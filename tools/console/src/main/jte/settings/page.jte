@import dev.kelpfs.console.bucket.SettingsTab
@import gg.jte.Content
@param String bucket
@param SettingsTab current
@param Content section
@template.bucket.header(bucket, "", "settings")
<div class="settings">
  <nav aria-label="Settings">
    <ul>
      @for(SettingsTab tab : SettingsTab.values())
        @template.part.tab(tab.title(), tab.link(bucket), isCurrent = tab == current)
      @endfor
    </ul>
  </nav>
  <section class="card">
    <h2>${current.title()}</h2>
    ${section}
  </section>
</div>
