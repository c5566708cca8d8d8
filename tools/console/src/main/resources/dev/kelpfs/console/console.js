// Progressive enhancement: local times, a refresh every 10 s, delete confirmations, charts and uploads.
const clock = new Intl.DateTimeFormat(undefined, { timeStyle: 'medium' });
const full = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'short' });
const REFRESH_MS = 10_000;

function improve(root) {
  for (const time of root.querySelectorAll('time')) {
    const moment = new Date(time.dateTime);
    time.textContent = (time.dataset.form === 'time' ? clock : full).format(moment);
  }
  for (const copy of root.querySelectorAll('[data-copies]')) {
    copy.hidden = false;
    copy.addEventListener('click', async () => {
      const text = copy.parentElement.querySelector('[data-copy]');
      text.select();
      // The clipboard API is only available over HTTPS or on localhost.
      if (navigator.clipboard) await navigator.clipboard.writeText(text.value);
      else document.execCommand('copy');
      say('Copied.');
    });
  }
  if (root.querySelector('.plot')) import('./charts.js').then(charts => charts.draw(root));
}

export function say(text) {
  document.getElementById('notice').textContent = text;
}

/** Reloads the main part of the page from the server. */
export async function refresh() {
  const asked = location.href;
  let page;
  try {
    const answer = await fetch(asked, { headers: { 'Accept': 'text/html' } });
    if (answer.redirected) return location.reload();
    page = new DOMParser().parseFromString(await answer.text(), 'text/html');
  } catch {
    // Keep the stale values, greyed out.
    document.body.classList.add('stale');
    return;
  }
  document.body.classList.remove('stale');
  const next = page.getElementById('main');
  if (!next || location.href !== asked) return;
  const open = [...document.querySelectorAll('main details')].map(each => each.open);
  const uploads = document.querySelector('.drop');
  document.getElementById('main').replaceWith(document.adoptNode(next));
  document.querySelectorAll('main details').forEach((each, index) => { each.open = open[index] ?? false; });
  // Running uploads continue in the old list.
  if (uploads) next.querySelector('.drop')?.replaceWith(uploads);
  const asOf = page.getElementById('as-of');
  if (asOf) document.getElementById('as-of').replaceWith(asOf);
  improve(document);
}

/** Never refresh while the user is typing, selecting text or has a menu open. */
function isBusy() {
  const main = document.getElementById('main');
  return document.hidden || main.contains(document.activeElement) && document.activeElement !== main
    || [...main.querySelectorAll('input, textarea')].some(field => field.value !== field.defaultValue)
    || main.querySelector('input:checked, .menu[open]') || String(getSelection()) !== '';
}

document.addEventListener('submit', event => {
  const question = event.submitter?.dataset.confirm;
  if (question && !confirm(question)) event.preventDefault();
});
document.addEventListener('keydown', event => {
  if (event.key === 'Escape') document.querySelectorAll('.menu[open]').forEach(menu => { menu.open = false; });
  if (event.target.matches('input, textarea, select') || event.ctrlKey || event.metaKey || event.altKey) return;
  if (event.key === '/') {
    const search = document.querySelector('input[type="search"]');
    if (search) { search.focus(); event.preventDefault(); }
  }
  if (event.key === '?') showKeys();
});

function showKeys() {
  const keys = document.querySelector('dialog') ?? document.createElement('dialog');
  keys.className = 'keys';
  keys.innerHTML = `<h2>Keyboard shortcuts</h2><dl class="facts"><dt><kbd>/</kbd><dd>search<dt><kbd>Esc</kbd><dd>close menus<dt><kbd>?</kbd><dd>this list</dl>
    <form method="dialog"><button class="main">Close</button></form>`;
  document.body.append(keys);
  if (!keys.open) keys.showModal();
}

const colours = document.querySelector('[data-theme-switch]');
if (colours) {
  const isDark = () => (document.documentElement.dataset.theme ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light')) === 'dark';
  const name = () => { colours.textContent = isDark() ? 'Light' : 'Dark'; };
  name();
  colours.hidden = false;
  colours.addEventListener('click', () => {
    const next = isDark() ? 'light' : 'dark';
    document.documentElement.dataset.theme = next;
    localStorage.setItem('kelp-theme', next);
    name();
    if (document.querySelector('.plot')) import('./charts.js').then(charts => charts.redraw());
  });
}

improve(document);
// On a phone the menu is one line that scrolls.
document.querySelector('header [aria-current]')?.scrollIntoView({ block: 'nearest', inline: 'center' });
const drop = document.querySelector('.drop');
if (drop) import('./uploads.js').then(uploads => uploads.start(drop));
document.querySelector('form[data-send="now"]')?.requestSubmit();
if (document.getElementById('as-of')) {
  setInterval(() => { if (!isBusy()) refresh(); }, REFRESH_MS);
}
