@param String... textsAndLinks
<nav class="path" aria-label="Breadcrumb">
  <ol>
    @for(int i = 0; i < textsAndLinks.length; i += 2)
      <li><a href="${textsAndLinks[i + 1]}">${textsAndLinks[i]}</a></li>
    @endfor
  </ol>
</nav>
