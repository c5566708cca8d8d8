@param String change
@param String text
@param long volume
<form method="post" action="repairs-change">
  @template.part.hidden("volume", String.valueOf(volume))
  <button name="change" value="${change}">${text}</button>
</form>
