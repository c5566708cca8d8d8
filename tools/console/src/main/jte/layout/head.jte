@param String title
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <meta name="color-scheme" content="light dark">
  <title>${title} · Kelp</title>
  <link rel="icon" href="icon.svg">
  <link rel="stylesheet" href="console.css">
  <script src="theme.js"></script>
  <script type="module" src="console.js"></script>
</head>
