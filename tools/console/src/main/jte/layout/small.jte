@import gg.jte.Content
@param String title
@param Content main
<!DOCTYPE html>
<html lang="en">
@template.layout.head(title)
<body class="small">
  <main id="main" class="card">
    <p class="brand">Kelp</p>
    <h1>${title}</h1>
    ${main}
  </main>
</body>
</html>
