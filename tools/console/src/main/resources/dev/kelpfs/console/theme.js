// Applies the user's theme override before the first paint.
const theme = localStorage.getItem('kelp-theme');
if (theme) document.documentElement.dataset.theme = theme;
