@param String token
<form method="post" action="login" class="stack" data-auto-submit>
  @template.part.hidden("link", token)
  <button class="primary">Open the console</button>
</form>
