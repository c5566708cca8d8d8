'use strict';
// Progressive enhancement for the listing: upload progress, drag and drop, sorting, and confirmation of destructive actions.

const upload = document.querySelector('.upload');
const MAX_CONCURRENT_UPLOADS = 3;

/** Adds the list features that require JavaScript. */
function decorate() {
  for (const time of document.querySelectorAll('time')) {
    time.textContent = new Date(time.dateTime).toLocaleString(undefined, { dateStyle: 'medium', timeStyle: 'short' });
  }
  makeSortable(document.querySelector('table'));
}

/** Refreshes the list, preserving the content above it, such as failed uploads. */
async function refresh() {
  const answer = await fetch(location.href).catch(() => null);
  if (!answer || !answer.ok) return;
  const page = new DOMParser().parseFromString(await answer.text(), 'text/html');
  document.querySelector('main').replaceChildren(
    document.querySelector('.tools'), document.querySelector('.progress'),
    ...page.querySelectorAll('main > table, main > .empty, main > .more'));
  document.querySelector('footer').replaceWith(page.querySelector('footer'));
  decorate();
}

// ---- uploads

const waiting = [];
let running = 0;

/** Uploads a file to a path below this directory. */
function add(file, path) {
  const row = document.createElement('li');
  const name = document.createElement('span');
  const bar = document.createElement('progress');
  const state = document.createElement('span');
  const stop = document.createElement('button');
  name.textContent = path;
  bar.max = file.size || 1;
  bar.value = 0;
  state.textContent = 'waiting';
  stop.textContent = 'Cancel';
  row.append(name, bar, state, stop);
  document.querySelector('.progress').append(row);
  const task = { file, path, row, bar, state, stop, cancelled: false, request: null };
  stop.onclick = () => {
    task.cancelled = true;
    if (task.request) task.request.abort();
    row.remove();
  };
  waiting.push(task);
  next();
}

function next() {
  while (running < MAX_CONCURRENT_UPLOADS && waiting.length > 0) {
    running++;
    send(waiting.shift()).finally(() => {
      running--;
      if (running === 0 && waiting.length === 0) refresh();
      else next();
    });
  }
}

async function send(task) {
  if (task.cancelled) return;
  const directory = new URL(upload.action).pathname;
  const url = directory + task.path.split('/').map(encodeURIComponent).join('/');
  const known = await fetch(url, { method: 'HEAD' }).catch(() => null);
  if (known && known.ok && !confirm(`${task.path} already exists. Replace it?`)) {
    task.row.remove();
    return;
  }
  if (task.cancelled) return;
  await new Promise(done => {
    const request = new XMLHttpRequest();
    task.request = request;
    request.upload.onprogress = event => {
      task.bar.value = event.loaded;
      task.state.textContent = Math.floor(100 * event.loaded / (event.total || 1)) + ' %';
    };
    request.onloadend = () => {
      if (request.status === 201) {
        task.row.remove();
      } else if (!task.cancelled) {
        const name = document.createElement('strong');
        name.textContent = task.path;
        task.row.className = 'failed';
        task.row.replaceChildren(name, ' failed to upload: ' + reason(request), task.stop);
        task.stop.textContent = 'Close';
      }
      done();
    };
    request.open('PUT', url);
    request.setRequestHeader('Content-Type', task.file.type || 'application/octet-stream');
    request.send(task.file);
  });
}

/** Why a request failed. */
function reason(request) {
  try {
    return JSON.parse(request.responseText).error;
  } catch (noJson) {
    return request.status === 0 ? 'connection lost' : 'status ' + request.status;
  }
}

if (upload) {
  // A single button opens the file picker and uploads immediately.
  const input = upload.querySelector('input');
  input.hidden = true;
  upload.querySelector('button').textContent = 'Upload files';
  upload.addEventListener('submit', event => event.preventDefault());
  upload.querySelector('button').onclick = event => {
    event.preventDefault();
    input.click();
  };
  input.onchange = () => {
    for (const file of input.files) add(file, file.name);
    upload.reset();
  };
  document.addEventListener('dragover', event => {
    if (!event.dataTransfer.types.includes('Files')) return;
    event.preventDefault();
    document.body.classList.add('dropping');
  });
  document.addEventListener('dragleave', event => {
    if (!event.relatedTarget) document.body.classList.remove('dropping');
  });
  document.addEventListener('drop', event => {
    event.preventDefault();
    document.body.classList.remove('dropping');
    for (const item of event.dataTransfer.items) {
      const entry = item.webkitGetAsEntry && item.webkitGetAsEntry();
      if (entry) walk(entry, '');
    }
  });
}

/** Adds a dropped file, or all files of a dropped folder. */
function walk(entry, parent) {
  if (entry.isFile) {
    entry.file(file => add(file, parent + entry.name));
    return;
  }
  const reader = entry.createReader();
  const read = () => reader.readEntries(entries => {
    if (entries.length === 0) return;
    entries.forEach(child => walk(child, parent + entry.name + '/'));
    read();
  });
  read();
}

// ---- changes

document.addEventListener('submit', event => {
  const button = event.submitter;
  if (!button || button.value !== 'delete' || event.target.elements.recursive) return;
  if (!confirm(`Delete ${event.target.elements.name.value}?`)) event.preventDefault();
});

document.addEventListener('click', event => {
  for (const open of document.querySelectorAll('details[open]')) {
    if (!open.contains(event.target)) open.open = false;
  }
});

// A menu opens with the file name selected, excluding the extension.
document.addEventListener('toggle', event => {
  const name = event.target.open && event.target.querySelector('input[name="to"]');
  if (!name) return;
  name.focus();
  const dot = name.value.lastIndexOf('.');
  name.setSelectionRange(0, dot > 0 ? dot : name.value.length);
}, true);

document.addEventListener('keydown', event => {
  if (event.key === 'Escape') document.querySelectorAll('details[open]').forEach(open => { open.open = false; });
});

// ---- sorting, if the whole directory is shown

const value = (row, column) => {
  const cell = row.cells[column];
  if (column === 0) return cell.textContent.toLowerCase();
  return column === 1 ? Number(cell.dataset.sort) : cell.querySelector('time').dateTime;
};

function makeSortable(table) {
  if (!table || document.querySelector('.more')) return;
  [...table.tHead.rows[0].cells].slice(0, 3).forEach((head, column) => {
    const button = document.createElement('button');
    button.textContent = head.textContent;
    head.replaceChildren(button);
    button.onclick = () => {
      const down = head.getAttribute('aria-sort') === 'ascending';
      for (const other of table.tHead.rows[0].cells) other.removeAttribute('aria-sort');
      head.setAttribute('aria-sort', down ? 'descending' : 'ascending');
      const rows = [...table.tBodies[0].rows].sort((a, b) => {
        const x = value(a, column);
        const y = value(b, column);
        return (x < y ? -1 : x > y ? 1 : 0) * (down ? -1 : 1);
      });
      table.tBodies[0].append(...rows);
    };
  });
}

decorate();
