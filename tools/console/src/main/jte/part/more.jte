@param boolean hasMore
@param String link
@if(hasMore)
  <p class="more"><a class="button" rel="next" href="${link}">Next page</a></p>
@endif
