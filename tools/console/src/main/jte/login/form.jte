@import dev.kelpfs.console.ProviderLogin
@import dev.kelpfs.console.page.PageLinks
@import java.util.List
@param String problem
@param List<ProviderLogin> providers
@param String loggedOutOf
@param boolean hasLdap
@if(!loggedOutOf.isEmpty())
  <p role="status">You have been logged out of the console, but may still be logged in to ${loggedOutOf}. If this is a shared computer, log out there too.</p>
@endif
<form method="post" action="login" class="stack">
  <p class="problem" role="alert">${problem}</p>
  <label>Access key${hasLdap ? " or user name" : ""} <input name="key" autocomplete="username" required autofocus spellcheck="false"></label>
  <label>Secret key${hasLdap ? " or password" : ""} <input name="secret" type="password" autocomplete="current-password" required></label>
  <button class="primary">Log in</button>
</form>
<p class="muted">Use your S3 credentials${hasLdap ? " or your directory account" : ""}. The initial access key was printed at server startup.</p>
@for(ProviderLogin provider : providers)
  <p class="stack"><a class="button" href="${PageLinks.to("login-sso", "provider", provider.name())}">Log in with ${provider.title()}</a></p>
@endfor
