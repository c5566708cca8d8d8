@param String reason
@param String link
@param String linkText
@if(!reason.isEmpty())
  <p class="problem" role="alert">${reason}</p>
@endif
<p><a class="button" href="${link}">${linkText}</a></p>
