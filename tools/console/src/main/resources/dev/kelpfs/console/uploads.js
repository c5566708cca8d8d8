// Uploads dropped or selected files and folders. Large files are sent in parts, and interrupted uploads resume.
import { refresh, showNotice } from './console.js';

const PART_BYTES = 16 * 1024 * 1024;
const MAX_CONCURRENT_UPLOADS = 3;
const MAX_ATTEMPTS = 4;

export function start(drop) {
  drop.hidden = false;
  const list = drop.querySelector('.uploads');
  const { upload: bucket, prefix } = drop.dataset;
  const queue = [];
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
      progress.setAttribute('aria-label', `Upload progress for ${path}`);
      const cancel = document.createElement('button');
      cancel.type = 'button';
      cancel.textContent = 'Cancel';
      cancel.setAttribute('aria-label', `Cancel upload of ${path}`);
      row.append(name, progress, cancel);
      const job = { key: prefix + path, file, row, progress, abort: new AbortController() };
      cancel.addEventListener('click', () => { job.abort.abort(); row.remove(); });
      queue.push(job);
      // Thousands of rows would slow the page down; the rest appear as these finish.
      if (list.children.length < 50) list.append(row);
    }
    next();
  }

  function next() {
    while (running < MAX_CONCURRENT_UPLOADS && queue.length) {
      const job = queue.shift();
      if (job.abort.signal.aborted) continue;
      if (!job.row.isConnected) list.append(job.row);
      running++;
      send(bucket, job).then(() => { job.row.remove(); done++; }, failure => failed(job, failure)).finally(() => {
        running--;
        if (running || queue.length) next();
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
    const retry = document.createElement('button');
    retry.type = 'button';
    retry.textContent = 'Retry';
    retry.addEventListener('click', () => { job.row.remove(); add([[job.key.slice(prefix.length), job.file]]); });
    job.row.replaceChildren(reason, retry);
  }

  function finished() {
    showNotice(`${done} ${done === 1 ? 'file' : 'files'} uploaded${failures ? `, ${failures} failed` : ''}.`);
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

/** Returns the files in a dropped folder, recursively, with their paths. */
async function read(entry, path) {
  if (entry.isFile) return [[path + entry.name, await new Promise((file, failed) => entry.file(file, failed))]];
  const reader = entry.createReader();
  const all = [];
  while (true) {
    // A reader returns at most 100 entries per call.
    const batch = await new Promise((entries, failed) => reader.readEntries(entries, failed));
    if (!batch.length) return all;
    for (const each of batch) all.push(...await read(each, `${path}${entry.name}/`));
  }
}

async function send(bucket, job) {
  const url = (step, parameters = {}) => `upload?${new URLSearchParams({ step, bucket, key: job.key, ...parameters })}`;
  if (job.file.size <= PART_BYTES) return post(url('put'), job.file, job, 0);
  const id = `upload ${bucket}/${job.key} ${job.file.size} ${job.file.lastModified}`;
  let upload = localStorage.getItem(id);
  const uploadedParts = new Set();
  if (upload) {
    try {
      const listing = await (await fetchOrThrow(url('parts', { upload }))).json();
      listing.numbers.split(',').filter(Boolean).forEach(number => uploadedParts.add(Number(number)));
    } catch {
      upload = null;
    }
  }
  if (!upload) {
    upload = (await (await fetchOrThrow(url('create'), { method: 'POST', headers: { 'Content-Type': job.file.type || 'application/octet-stream' } })).json()).upload;
    localStorage.setItem(id, upload);
  }
  const parts = Math.ceil(job.file.size / PART_BYTES);
  for (let number = 1; number <= parts; number++) {
    const from = (number - 1) * PART_BYTES;
    if (!uploadedParts.has(number)) await post(url('part', { upload, number }), job.file.slice(from, from + PART_BYTES), job, from);
  }
  await fetchOrThrow(url('complete', { upload, number: parts }), { method: 'POST' });
  localStorage.removeItem(id);
}

async function fetchOrThrow(url, options = {}) {
  const response = await fetch(url, { ...options, headers: { 'X-Requested-With': 'console', ...options.headers } });
  if (response.ok) return response;
  throw new Error((await response.text()).trim() || `status ${response.status}`);
}

/** Sends one part, retrying after a delay if the connection drops. fetch() does not report upload progress. */
async function post(url, body, job, from) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await postOnce(url, body, job, from);
    } catch (failure) {
      if (failure.isFinal || attempt === MAX_ATTEMPTS || job.abort.signal.aborted) throw failure;
      await new Promise(resolve => setTimeout(resolve, 1000 * 2 ** attempt));
    }
  }
}

function postOnce(url, body, job, from) {
  return new Promise((done, failed) => {
    const request = new XMLHttpRequest();
    request.open('POST', url);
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
    job.abort.signal.addEventListener('abort', () => { request.abort(); failed(new Error('canceled')); });
    request.send(body);
  });
}
