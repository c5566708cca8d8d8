@import dev.kelpfs.console.page.Amounts
@import dev.kelpfs.console.page.Icon
@import dev.kelpfs.console.page.Menu
@import dev.kelpfs.console.page.PageLayout
@import dev.kelpfs.core.KelpVersion
@import gg.jte.Content
@import java.util.List
@param PageLayout.Frame frame
@param Content main
<!DOCTYPE html>
<html lang="en">
@template.layout.head(frame.title())
<body>
  <a class="skip" href="#main">Skip to content</a>
  <header>
    <p class="brand"><a href="./">Kelp</a></p>
    <button type="button" class="menu-switch" aria-expanded="false" data-menu-switch hidden>@template.part.icon(Icon.MENU) Menu</button>
    <form class="search" role="search" action="search">
      <input type="search" name="q" placeholder="Search" aria-label="Search the console" spellcheck="false">
    </form>
    <nav aria-label="Main">
      @for(List<Menu> group : frame.groups())
        <p class="group">${group.getFirst().group().title()}</p>
        <ul>
          @for(Menu item : group)
            <li><a href="${item.link()}" aria-current="${frame.isCurrent(item) ? "page" : null}">@template.part.icon(item.icon())${item.title()}</a></li>
          @endfor
        </ul>
      @endfor
    </nav>
    <form class="account" method="post" action="logout">
      <a href="sessions" title="Logged in as ${frame.user()}. View sessions">@template.part.icon(Icon.USER)<span>${frame.user()}</span></a>
      <button type="button" data-theme-switch hidden>Dark</button>
      <button>Log out</button>
    </form>
  </header>
  <div class="content">
    <p id="notice" role="status">${frame.notice()}</p>
    <main id="main" tabindex="-1">
      <h1>${frame.title()}</h1>
      ${main}
    </main>
    <footer>
      @if(!frame.command().isEmpty())
        <p class="command">Equivalent <code>weed shell</code> command: <code>${frame.command()}</code></p>
      @endif
      <p>Kelp ${KelpVersion.RELEASE} · Last updated
        <time id="${frame.isRefreshed() ? "as-of" : null}" datetime="${frame.now().toString()}" data-format="time">${Amounts.utc(frame.now())} UTC</time></p>
    </footer>
  </div>
</body>
</html>
