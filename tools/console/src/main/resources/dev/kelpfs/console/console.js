// Progressive enhancement: local times, a refresh every 10 s, delete confirmations, charts and uploads.
const timeFormat = new Intl.DateTimeFormat(undefined, { timeStyle: 'medium' });
const dateTimeFormat = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'short' });
const REFRESH_MS = 10_000;

function enhance(root) {
  for (const time of root.querySelectorAll('time')) {
    const date = new Date(time.dateTime);
    time.textContent = (time.dataset.format === 'time' ? timeFormat : dateTimeFormat).format(date);
  }
  for (const copy of root.querySelectorAll('[data-copy-button]')) {
    copy.hidden = false;
    copy.addEventListener('click', async () => {
      const text = copy.parentElement.querySelector('[data-copy]');
      if (text.select) text.select();
      else getSelection().selectAllChildren(text);
      // The clipboard API is only available over HTTPS or on localhost.
      if (navigator.clipboard) await navigator.clipboard.writeText(text.value ?? text.textContent);
      else document.execCommand('copy');
      showNotice('Copied to clipboard.');
      copy.lastChild.textContent = 'Copied';
    });
  }
  for (const all of root.querySelectorAll('[data-select-all]')) {
    all.hidden = false;
    all.addEventListener('change', () => all.form.querySelectorAll('tbody input').forEach(box => { box.checked = all.checked; }));
  }
  // Narrow screens show each row as a block, with the column headers as labels.
  for (const table of root.querySelectorAll('.table-scroll > table:not(.files)')) {
    const headers = [...table.tHead.rows[0].cells];
    for (const cell of table.querySelectorAll('tbody td')) {
      if (!cell.textContent.trim()) cell.classList.add('blank');
      else if (headers[cell.cellIndex].matches('th')) cell.dataset.label = headers[cell.cellIndex].textContent;
    }
    table.classList.add('stacks');
  }
  if (root.querySelector('.plot')) import('./charts.js').then(charts => charts.draw(root));
}

export function showNotice(text) {
  document.getElementById('notice').textContent = text;
}

/** Reloads the main part of the page from the server. */
export async function refresh() {
  const url = location.href;
  let page;
  try {
    const response = await fetch(url, { headers: { 'Accept': 'text/html' } });
    if (response.redirected) return location.reload();
    page = new DOMParser().parseFromString(await response.text(), 'text/html');
  } catch {
    // Keep the stale values, grayed out.
    document.body.classList.add('stale');
    return;
  }
  document.body.classList.remove('stale');
  const next = page.getElementById('main');
  if (!next || location.href !== url) return;
  const open = [...document.querySelectorAll('main details')].map(each => each.open);
  const uploads = document.querySelector('.drop');
  document.getElementById('main').replaceWith(document.adoptNode(next));
  document.querySelectorAll('main details').forEach((each, index) => { each.open = open[index] ?? false; });
  // Keep the existing upload area so that uploads in progress are not lost.
  if (uploads) next.querySelector('.drop')?.replaceWith(uploads);
  const asOf = page.getElementById('as-of');
  if (asOf) document.getElementById('as-of').replaceWith(asOf);
  enhance(document);
}

/** Returns whether to skip the refresh: the tab is hidden, or the user is typing, selecting or using a menu. */
function isBusy() {
  const main = document.getElementById('main');
  return document.hidden || main.contains(document.activeElement) && document.activeElement !== main
    || [...main.querySelectorAll('input, textarea')].some(field => field.value !== field.defaultValue)
    || [...main.querySelectorAll('option')].some(option => option.selected !== option.defaultSelected && option.index > 0)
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
  if (event.key === '?') showShortcuts();
});

function showShortcuts() {
  const dialog = document.querySelector('dialog') ?? document.createElement('dialog');
  dialog.className = 'shortcuts';
  dialog.innerHTML = `<h2>Keyboard shortcuts</h2><dl class="properties"><dt><kbd>/</kbd><dd>Search<dt><kbd>Esc</kbd><dd>Close menus<dt><kbd>?</kbd><dd>Show keyboard shortcuts</dl>
    <form method="dialog"><button class="primary">Close</button></form>`;
  document.body.append(dialog);
  if (!dialog.open) dialog.showModal();
}

const themeSwitch = document.querySelector('[data-theme-switch]');
if (themeSwitch) {
  const isDark = () => (document.documentElement.dataset.theme ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light')) === 'dark';
  const updateLabel = () => { themeSwitch.textContent = isDark() ? 'Light' : 'Dark'; };
  updateLabel();
  themeSwitch.hidden = false;
  themeSwitch.addEventListener('click', () => {
    const next = isDark() ? 'light' : 'dark';
    document.documentElement.dataset.theme = next;
    localStorage.setItem('kelp-theme', next);
    updateLabel();
    if (document.querySelector('.plot')) import('./charts.js').then(charts => charts.redraw());
  });
}

enhance(document);
const menuSwitch = document.querySelector('[data-menu-switch]');
if (menuSwitch) {
  menuSwitch.hidden = false;
  menuSwitch.addEventListener('click', () => { menuSwitch.ariaExpanded = String(menuSwitch.ariaExpanded !== 'true'); });
}
const drop = document.querySelector('.drop');
if (drop) import('./uploads.js').then(uploads => uploads.start(drop));
document.querySelector('form[data-auto-submit]')?.requestSubmit();
if (document.getElementById('as-of')) {
  setInterval(() => { if (!isBusy()) refresh(); }, REFRESH_MS);
}
