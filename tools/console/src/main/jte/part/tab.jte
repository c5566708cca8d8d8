@param String text
@param String link
@param boolean isCurrent
<li><a href="${link}" aria-current="${isCurrent ? "true" : null}">${text}</a></li>
