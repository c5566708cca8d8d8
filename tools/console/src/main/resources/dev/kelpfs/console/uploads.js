// Uploads dropped or selected files and folders. Large files are sent in parts, and interrupted uploads resume.
import { refresh, say } from './console.js';

const PART = 16 * 1024 * 1024;
const AT_ONCE = 3;
const TRIES = 4;

export function start(drop) {
  drop.hidden = false;
  const list = drop.querySelector('.uploads');
  const { upload: bucket, prefix } = drop.dataset;
  const waiting = [];
  let running = 0;
  let failures = 0;
  let done = 0;

  function add(files) {
    for (const [path, file] of files) {
      const row = document.createElement('li');
      const name = document.createElement('span');
      name.textContent = path;
      const progress = document.createElement('progress');
      progress.max = file.size || 1;
      progress.value = 0;
      progress.setAttribute('aria-label', `${path} uploaded`);
      const stop = document.createElement('button');
      stop.type = 'button';
      stop.textContent = 'Stop';
      stop.setAttribute('aria-label', `Stop ${path}`);
      row.append(name, progress, stop);
      const job = { key: prefix + path, file, row, progress, abort: new AbortController() };
      stop.addEventListener('click', () => { job.abort.abort(); row.remove(); });
      waiting.push(job);
      // Thousands of rows would slow the page down; the rest appear as these finish.
      if (list.children.length < 50) list.append(row);
    }
    next();
  }

  function next() {
    while (running < AT_ONCE && waiting.length) {
      const job = waiting.shift();
      if (job.abort.signal.aborted) continue;
      if (!job.row.isConnected) list.append(job.row);
      running++;
      send(bucket, job).then(() => { job.row.remove(); done++; }, failure => failed(job, failure)).finally(() => {
        running--;
        if (running || waiting.length) next();
        else finished();
      });
    }
  }

  function failed(job, failure) {
    if (job.abort.signal.aborted) return;
    failures++;
    const reason = document.createElement('span');
    reason.className = 'failed';
    reason.textContent = `${job.key.slice(prefix.length)}: ${failure.message}`;
    const again = document.createElement('button');
    again.type = 'button';
    again.textContent = 'Try again';
    again.addEventListener('click', () => { job.row.remove(); add([[job.key.slice(prefix.length), job.file]]); });
    job.row.replaceChildren(reason, again);
  }

  function finished() {
    say(failures ? `${done} uploaded, ${failures} failed.` : `${done} ${done === 1 ? 'file' : 'files'} uploaded.`);
    done = failures = 0;
    refresh();
  }

  for (const input of drop.querySelectorAll('input[type="file"]')) {
    input.addEventListener('change', () => {
      add([...input.files].map(file => [file.webkitRelativePath || file.name, file]));
      input.value = '';
    });
  }
  document.addEventListener('dragover', event => {
    if (![...event.dataTransfer.types].includes('Files')) return;
    event.preventDefault();
    drop.classList.add('over');
  });
  document.addEventListener('dragleave', event => { if (!event.relatedTarget) drop.classList.remove('over'); });
  document.addEventListener('drop', async event => {
    if (!event.dataTransfer.files.length) return;
    event.preventDefault();
    drop.classList.remove('over');
    // The entries become invalid at this handler's first await.
    const entries = [...event.dataTransfer.items].map(item => item.webkitGetAsEntry?.()).filter(Boolean);
    const plain = [...event.dataTransfer.files].map(file => [file.name, file]);
    add(entries.length ? (await Promise.all(entries.map(entry => read(entry, '')))).flat() : plain);
  });
  addEventListener('beforeunload', event => { if (running) event.preventDefault(); });
}

/** The files of a dropped folder, with their paths. */
async function read(entry, path) {
  if (entry.isFile) return [[path + entry.name, await new Promise((file, failed) => entry.file(file, failed))]];
  const reader = entry.createReader();
  const all = [];
  while (true) {
    // A reader returns at most 100 entries per call.
    const some = await new Promise((entries, failed) => reader.readEntries(entries, failed));
    if (!some.length) return all;
    for (const each of some) all.push(...await read(each, `${path}${entry.name}/`));
  }
}

async function send(bucket, job) {
  const address = (step, more = {}) => `upload?${new URLSearchParams({ step, bucket, key: job.key, ...more })}`;
  if (job.file.size <= PART) return post(address('whole'), job.file, job, 0);
  const id = `upload ${bucket}/${job.key} ${job.file.size} ${job.file.lastModified}`;
  let upload = localStorage.getItem(id);
  const there = new Set();
  if (upload) {
    try {
      const known = await (await ask(address('parts', { upload }))).json();
      known.numbers.split(',').filter(Boolean).forEach(number => there.add(Number(number)));
    } catch {
      upload = null;
    }
  }
  if (!upload) {
    upload = (await (await ask(address('start'), { method: 'POST', headers: { 'Content-Type': job.file.type || 'application/octet-stream' } })).json()).upload;
    localStorage.setItem(id, upload);
  }
  const parts = Math.ceil(job.file.size / PART);
  for (let number = 1; number <= parts; number++) {
    const from = (number - 1) * PART;
    if (!there.has(number)) await post(address('part', { upload, number }), job.file.slice(from, from + PART), job, from);
  }
  await ask(address('end', { upload, number: parts }), { method: 'POST' });
  localStorage.removeItem(id);
}

async function ask(address, options = {}) {
  const answer = await fetch(address, { ...options, headers: { 'X-Requested-With': 'console', ...options.headers } });
  if (answer.ok) return answer;
  throw new Error((await answer.text()).trim() || `status ${answer.status}`);
}

/** Sends one part, retrying after a delay if the connection drops. fetch() does not report upload progress. */
async function post(address, piece, job, from) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await once(address, piece, job, from);
    } catch (failure) {
      if (failure.isFinal || attempt === TRIES || job.abort.signal.aborted) throw failure;
      await new Promise(resolve => setTimeout(resolve, 1000 * 2 ** attempt));
    }
  }
}

function once(address, piece, job, from) {
  return new Promise((done, failed) => {
    const request = new XMLHttpRequest();
    request.open('POST', address);
    request.setRequestHeader('X-Requested-With', 'console');
    request.setRequestHeader('Content-Type', job.file.type || 'application/octet-stream');
    request.upload.onprogress = event => { job.progress.value = from + event.loaded; };
    request.onload = () => {
      if (request.status < 300) return done();
      const failure = new Error(request.responseText.trim() || `status ${request.status}`);
      failure.isFinal = request.status < 500;
      failed(failure);
    };
    request.onerror = () => failed(new Error('connection lost'));
    job.abort.signal.addEventListener('abort', () => { request.abort(); failed(new Error('stopped')); });
    request.send(piece);
  });
}
