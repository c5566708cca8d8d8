@param String action
@param String text
@param String... namesAndValues
<form method="post" action="run">
  @template.part.hidden(namesAndValues)
  <button name="action" value="${action}">${text}</button>
</form>
