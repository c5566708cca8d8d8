// Drives the console in Chromium as an administrator, a viewer and an unprivileged user, checks every page, and migrates from MinIO.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from 'playwright-core';
import { comeFromMinio } from './from-minio.mjs';
import { looker } from './look.mjs';
import { settings, startProvider, trust } from './provider.mjs';
import { freePort, start, startHook, startProxy } from './server.mjs';

const screenshots = process.argv[2];
mkdirSync(screenshots, { recursive: true });
const path = process.env.PATH.split(':').map(each => join(each, 'chromium')).find(each => {
  try { return readFileSync(each).length > 0; } catch { return false; }
});

const providerPort = await freePort();
const server = await start(settings(providerPort));
const hook = await startHook();
const browser = await chromium.launch({
  executablePath: path, args: ['--disable-background-networking', '--disable-component-update', '--disable-sync'],
});
const origin = new URL(server.link).origin;
const begun = Date.now();
const problems = [];
let steps = 0;

async function step(name, run) {
  const before = Date.now();
  try {
    await run();
    steps++;
    console.log(`ok  ${name} (${Date.now() - before} ms)`);
  } catch (failure) {
    process.exitCode = 1;
    console.log(`FAILED  ${name} (${Date.now() - before} ms): ${failure.stack}`);
  }
}

async function logIn(at, key, secret) {
  const page = await (await browser.newContext()).newPage();
  await page.goto(at);
  await page.getByLabel('Access key').fill(key);
  await page.getByLabel('Secret key').fill(secret);
  await page.getByRole('button', { name: 'Log in' }).click();
  await page.getByRole('button', { name: 'Log out' }).waitFor();
  return page;
}

/** Reads the access key and the secret key from the page that shows a new key. */
function credentials(page) {
  return Promise.all(['Access key', 'Secret key'].map(label => page.getByLabel(label, { exact: true }).inputValue()));
}

/** Reloads until a text written by another process appears. */
async function reloadUntil(page, text) {
  for (let tries = 0; tries < 60; tries++) {
    await page.reload();
    if (await page.getByText(text).count()) return;
    await page.waitForTimeout(1000);
  }
  throw new Error(`"${text}" did not appear: ${await page.locator('main').innerText()}`);
}

try {
  const context = await browser.newContext({ acceptDownloads: true });
  const page = await context.newPage();
  await step('the printed link opens the console, once', async () => {
    await page.goto(server.link);
    await page.getByRole('heading', { name: 'Healthy' }).waitFor();
    await page.getByRole('heading', { name: 'Buckets can be accessed without a key' }).waitFor();
    await page.screenshot({ path: join(screenshots, 'first-start.png') });
    const other = await (await browser.newContext()).newPage();
    await other.goto(server.link);
    await other.getByText('This login link has already been used').waitFor();
  });
  await step('a bucket is created', async () => {
    await page.getByRole('link', { name: 'Buckets' }).first().click();
    await page.getByLabel('Bucket name', { exact: true }).fill('holidays');
    await page.getByRole('button', { name: 'Create' }).click();
    await page.getByText('Bucket holidays created.').waitFor();
  });
  await step('a folder is uploaded', async () => {
    const folder = join(mkdtempSync(join(tmpdir(), 'kelp-folder-')), 'summer');
    mkdirSync(join(folder, 'sea'), { recursive: true });
    writeFileSync(join(folder, 'notes.txt'), 'wind from the north\n');
    writeFileSync(join(folder, 'sea', 'waves & <sand>.txt'), 'two');
    await page.locator('input[webkitdirectory]').setInputFiles(folder);
    await page.getByText('2 files uploaded.').waitFor({ timeout: 120_000 });
    await page.getByRole('link', { name: 'summer/' }).click();
    await page.getByRole('link', { name: 'sea/' }).click();
    await page.getByRole('link', { name: 'waves & <sand>.txt' }).waitFor();
  });
  await step('an anonymous user opens a shared link', async () => {
    await page.goto(`${origin}/object?bucket=holidays&key=summer/notes.txt`);
    await page.getByRole('button', { name: 'Create presigned URL' }).click();
    const link = await page.getByLabel('Presigned URL', { exact: true }).inputValue();
    assert.equal(await (await fetch(link)).text(), 'wind from the north\n');
    console.log(`    ${Math.round((Date.now() - begun) / 1000)} s since the link was printed`);
  });
  server.startBackup();
  await step('a file is dropped on the page', async () => {
    await page.goto(`${origin}/objects?bucket=holidays`);
    const dropped = await page.evaluateHandle(() => {
      const data = new DataTransfer();
      data.items.add(new File(['dropped'], 'dropped.txt', { type: 'text/plain' }));
      return data;
    });
    await page.dispatchEvent('.drop', 'drop', { dataTransfer: dropped });
    await page.getByRole('link', { name: 'dropped.txt' }).waitFor({ timeout: 60_000 });
  });
  await step('an interrupted upload resumes', async () => {
    const file = join(mkdtempSync(join(tmpdir(), 'kelp-large-')), 'large.bin');
    writeFileSync(file, Buffer.alloc(33 << 20, 7));
    const sent = [];
    page.on('request', request => {
      const query = new URL(request.url()).searchParams;
      if (query.get('step') === 'part') sent.push(query.get('number'));
    });
    const isSecond = address => address.searchParams.get('step') === 'part' && address.searchParams.get('number') === '2';
    let broken;
    const isBroken = new Promise(done => { broken = done; });
    await page.route(isSecond, route => { broken(); return route.abort(); });
    await page.locator('input[type="file"]:not([webkitdirectory])').setInputFiles(file);
    await isBroken;
    await page.unroute(isSecond);
    page.once('dialog', dialog => dialog.accept());
    await page.goto(`${origin}/objects?bucket=holidays`);
    sent.length = 0;
    await page.locator('input[type="file"]:not([webkitdirectory])').setInputFiles(file);
    await page.getByText('1 file uploaded.').waitFor({ timeout: 120_000 });
    assert.deepEqual(sent, ['2', '3']);
  });
  await step('uploaded files can be read back', async () => {
    await page.goto(`${origin}/object?bucket=holidays&key=summer/notes.txt`);
    const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name: 'Download' }).click()]);
    assert.equal(readFileSync(await download.path(), 'utf8'), 'wind from the north\n');
  });
  await step('an object is copied, and the copy moved', async () => {
    await page.getByLabel('Destination').fill('holidays/winter/');
    await page.getByRole('button', { name: 'Copy', exact: true }).click();
    await page.getByText('Object copied.').waitFor();
    await page.getByLabel('Destination').fill('holidays/winter/moved.txt');
    await page.getByRole('button', { name: 'Move', exact: true }).click();
    await page.getByText('Object moved.').waitFor();
    await page.goto(`${origin}/objects?bucket=holidays&prefix=winter/`);
    assert.deepEqual(await page.locator('.file').allInnerTexts(), ['moved.txt']);
  });
  await step('a form on another origin changes nothing', async () => {
    const foreign = createServer((request, reply) => reply.setHeader('Content-Type', 'text/html').end(
      `<form method="post" action="${origin}/bucket-create"><input name="name" value="stolen"><button>Win</button></form>`));
    await new Promise(done => foreign.listen(0, '127.0.0.1', done));
    const visit = await context.newPage();
    await visit.goto(`http://${new URL(origin).hostname}:${foreign.address().port}/`);
    await visit.getByRole('button').click();
    await visit.getByText('cross-site request').waitFor();
    await visit.goto(`${origin}/buckets`);
    assert.equal(await visit.getByText('stolen').count(), 0);
    await visit.close();
    foreign.close();
  });
  await step('an application receives bucket events', async () => {
    assert.match(await server.shell(`s3.events -name=hook -endpoint=${hook.address}`), /arn:minio:sqs::hook:webhook/);
    await page.goto(`${origin}/bucket?name=holidays&tab=notifications`);
    await page.getByRole('button', { name: 'Add notification' }).click();
    await page.getByText('Event notification added.').waitFor();
    await page.goto(`${origin}/replication`);
    await page.getByRole('rowheader', { name: 'hook' }).waitFor();
    assert.equal(await page.getByText('secret-path').count(), 0);
  });
  await step('a policy is attached to a group, and a user joins it', async () => {
    await page.goto(`${origin}/policies`);
    await page.getByLabel('Policy name').fill('of-holidays');
    const document = page.getByLabel('Policy JSON');
    await document.fill((await document.inputValue()).replaceAll('BUCKET', 'holidays'));
    await page.getByRole('button', { name: 'Save policy' }).click();
    await page.getByText('Policy created.').waitFor();
    await page.goto(`${origin}/groups`);
    await page.getByLabel('Group name').fill('friends');
    await page.getByRole('button', { name: 'Create' }).click();
    await page.getByLabel('Managed policy').selectOption({ label: 'of-holidays' });
    await page.getByRole('button', { name: 'Attach policy' }).click();
    await page.getByText('Policy attached.').waitFor();
  });
  await step('a folder is created, filled, downloaded and deleted', async () => {
    await page.goto(`${origin}/objects?bucket=holidays`);
    await page.getByLabel('Folder name').fill('drafts');
    await page.getByRole('button', { name: 'New folder' }).click();
    await page.getByText('Folder drafts created.').waitFor();
    await page.locator('input[type="file"]:not([webkitdirectory])').setInputFiles(
      ['a', 'bb', 'ccc'].map(name => ({ name, mimeType: 'text/plain', buffer: Buffer.from(name) })));
    await page.getByText('3 files uploaded.').waitFor({ timeout: 120_000 });
    await page.getByRole('link', { name: 'Size' }).click();
    await page.locator('[aria-sort="descending"]').waitFor();
    assert.deepEqual((await page.locator('.file').allInnerTexts()).map(text => text.trim()), ['ccc', 'bb', 'a']);
    const [zip] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name: 'Download as ZIP' }).click()]);
    assert.equal(zip.suggestedFilename(), 'drafts.zip');
    await page.getByLabel('Select all').check();
    await page.getByRole('button', { name: 'Delete selected' }).click();
    await page.getByRole('heading', { name: 'Delete 3 objects (6 bytes)?' }).waitFor();
    await page.screenshot({ path: join(screenshots, 'confirm-deletion.png') });
    await page.getByRole('button', { name: 'Delete', exact: true }).click();
    await page.getByText('3 objects (6 bytes) deleted.').waitFor();
  });
  await step('the search finds the lifecycle settings, and a rule is previewed and created', async () => {
    await page.getByLabel('Search the console').fill('lifecycle');
    await page.keyboard.press('Enter');
    await page.getByLabel('Delete noncurrent versions after days').fill('30');
    await page.getByRole('button', { name: 'Preview rule' }).click();
    await page.getByRole('button', { name: 'Create rule' }).click();
    await page.getByText('Delete noncurrent versions after 30 days').waitFor();
  });
  await step('a key for one bucket is created, which protects every port', async () => {
    await page.getByRole('link', { name: 'Access keys' }).click();
    await page.getByLabel('Name').fill('gallery');
    await page.locator('select[name="bucket"]').selectOption('holidays');
    await page.locator('select[name="access"]').selectOption('READ');
    await page.getByRole('button', { name: 'Create access key' }).click();
    const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name: 'Download rclone.conf' }).click()]);
    assert.ok(readFileSync(await file.path(), 'utf8').includes(`endpoint = http://${new URL(origin).hostname}:${new URL(server.s3).port}`));
    await page.screenshot({ path: join(screenshots, 'new-key.png'), fullPage: true });
    await page.goto(`${origin}/bucket?name=holidays`);
    await reloadUntil(page, 'Not public');
  });
  const users = {};
  await step('users are created, each with a key', async () => {
    for (const [name, role] of [['vera', 'viewer'], ['otto', 'none']]) {
      await page.goto(`${origin}/users`);
      await page.getByLabel('User name').fill(name);
      await page.getByLabel('Permissions').selectOption(role);
      await page.getByRole('button', { name: 'Create' }).click();
      await page.getByRole('button', { name: 'Create access key' }).click();
      const [key, secret] = await credentials(page);
      users[name] = await logIn(`${origin}/`, key, secret);
    }
  });
  await step('a viewer sees the cluster, and no unauthorized actions', async () => {
    const vera = users.vera;
    for (const each of ['', 'servers', 'volumes', 'repairs', 'buckets', 'objects?bucket=holidays', 'bucket?name=holidays',
      'object?bucket=holidays&key=summer/notes.txt', 'users', 'replication', 'events', 'diagnostics']) {
      const response = await vera.goto(`${origin}/${each}`);
      assert.equal(response.status(), 200, each);
      const offered = await vera.locator('main button:visible, main .menu summary:visible, main .drop:visible').allInnerTexts();
      assert.deepEqual(offered.filter(text => !['Search', 'Filter', 'Run checks', 'Create presigned URL', 'Run simulation', 'Copy'].includes(text.trim())), [], each);
    }
  });
  await step('an unprivileged user sees itself, but no buckets of other users', async () => {
    const menu = await users.otto.locator('header nav a').allInnerTexts();
    assert.deepEqual(menu.map(text => text.trim()), ['Buckets', 'Access keys', 'Users']);
    assert.equal(await users.otto.getByText('holidays').count(), 0);
    assert.equal((await users.otto.goto(`${origin}/servers`)).status(), 404);
    assert.notEqual((await users.otto.goto(`${origin}/objects?bucket=holidays`)).status(), 200);
  });
  await step('it works behind a proxy path prefix', async () => {
    const proxy = await startProxy(origin, '/kelp/');
    const below = await logIn(proxy.address, server.key, server.secret);
    await below.getByRole('link', { name: 'Buckets' }).first().click();
    await below.getByLabel('Bucket name', { exact: true }).fill('below-a-path');
    await below.getByRole('button', { name: 'Create' }).click();
    await below.getByText('Bucket below-a-path created.').waitFor();
    assert.ok(below.url().startsWith(proxy.address), below.url());
    await below.getByRole('link', { name: 'Overview' }).click();
    await below.getByRole('heading', { name: 'Healthy' }).waitFor();
    await below.context().close();
    proxy.stop();
  });
  await step('users log in through an identity provider, also behind a proxy path prefix', async () => {
    const paul = await (await browser.newContext()).newPage();
    await paul.goto(`${origin}/`);
    await paul.getByRole('link', { name: 'Log in with Staff ID' }).click();
    await paul.getByText('Staff ID is unavailable').waitFor();
    await paul.getByLabel('Access key').waitFor();
    const proxy = await startProxy(origin, '/kelp/');
    const provider = await startProvider(providerPort, [`${origin}/login-callback`, `${proxy.address}login-callback`]);
    trust(providerPort, server);
    for (const address of [`${origin}/`, proxy.address]) {
      await paul.goto(address);
      await paul.getByRole('link', { name: 'Log in with Staff ID' }).click();
      if (address !== proxy.address) {
        await paul.locator('input[name="login"]').fill('paul');
        await paul.locator('input[name="password"]').fill('any');
        await paul.locator('button[type="submit"]').click();
        await paul.locator('button[type="submit"]').click();
      }
      await paul.getByRole('link', { name: 'paul (Staff ID)' }).waitFor();
      assert.ok(paul.url().startsWith(address), paul.url());
      await paul.getByRole('link', { name: 'Buckets' }).first().click();
      await paul.getByRole('link', { name: 'holidays', exact: true }).click();
      await paul.getByRole('link', { name: 'summer/' }).waitFor();
    }
    await paul.goto(`${origin}/object?bucket=holidays&key=summer/notes.txt&hours=24`);
    const link = await paul.getByLabel('Presigned URL', { exact: true }).inputValue();
    assert.equal(await (await fetch(link)).text(), 'wind from the north\n');
    await paul.getByRole('button', { name: 'Log out' }).click();
    await paul.getByText('may still be logged in to Staff ID').waitFor();
    await paul.getByRole('link', { name: 'Log in with Staff ID' }).click();
    await paul.getByRole('link', { name: 'paul (Staff ID)' }).waitFor();
    provider.gone.add('paul');
    await paul.goto(`${origin}/buckets`);
    await paul.getByLabel('Access key').waitFor();
    await paul.context().close();
    provider.stop();
    proxy.stop();
  });
  await step('a session is revoked from another browser', async () => {
    const elsewhere = await logIn(`${origin}/`, server.key, server.secret);
    await page.goto(`${origin}/users`);
    await page.getByRole('link', { name: 'Console sessions' }).click();
    await page.getByRole('button', { name: /Revoke session for admin/ }).first().click();
    await page.getByText('Session revoked.').waitFor();
    await elsewhere.goto(`${origin}/buckets`);
    await elsewhere.getByLabel('Access key').waitFor();
    await elsewhere.context().close();
  });
  await step('it can be read without JavaScript', async () => {
    const plain = await (await browser.newContext({ storageState: await context.storageState(), javaScriptEnabled: false })).newPage();
    await plain.goto(`${origin}/`);
    await plain.getByRole('heading', { name: 'Healthy' }).waitFor();
    for (const name of await plain.locator('header nav a').allInnerTexts()) {
      await plain.getByRole('link', { name, exact: true }).first().click();
      await plain.locator('header [aria-current]', { hasText: name }).waitFor();
    }
    await plain.goto(`${origin}/objects?bucket=holidays`);
    await plain.getByRole('link', { name: 'summer/' }).waitFor();
  });
  await step('search and keyboard shortcuts work', async () => {
    await page.goto(`${origin}/`);
    await page.keyboard.press('?');
    await page.getByRole('dialog').getByText('Close menus').waitFor();
    await page.keyboard.press('Escape');
    await page.keyboard.press('/');
    await page.keyboard.type('holidays/summer/n');
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { name: 'notes.txt' }).waitFor();
  });
  let rejected;
  await step('a denied request is explained by its id', async () => {
    rejected = (await fetch(`${server.s3}/holidays/x`, { method: 'PUT', body: 'x' })).headers.get('x-amz-request-id');
    await page.goto(`${origin}/diagnostics?target=${rejected}`);
    await reloadUntil(page, 'was rejected: AccessDenied');
  });
  await step('a replication job is paused and resumed', async () => {
    await page.goto(`${origin}/replication`);
    await reloadUntil(page, 'Pause');
    await page.getByRole('button', { name: 'Pause' }).click();
    await page.getByText('will apply it within a few seconds').waitFor();
    await reloadUntil(page, 'Resume');
    await page.getByRole('button', { name: 'Resume' }).click();
    await page.getByText('will apply it within a few seconds').waitFor();
    await reloadUntil(page, 'Pause');
  });
  await step('a path that cannot be replicated is skipped until it changes', async () => {
    // A local file system cannot hold a file and a directory with the same name.
    const folder = join(mkdtempSync(join(tmpdir(), 'kelp-clash-')), 'clash');
    mkdirSync(folder);
    writeFileSync(join(folder, 'below.txt'), 'below');
    await page.goto(`${origin}/objects?bucket=holidays`);
    await page.locator('input[webkitdirectory]').setInputFiles(folder);
    await page.getByText('1 file uploaded.').waitFor({ timeout: 120_000 });
    await page.locator('input[type="file"]:not([webkitdirectory])').setInputFiles(
      { name: 'clash', mimeType: 'text/plain', buffer: Buffer.from('of the same name') });
    await page.getByRole('link', { name: 'clash', exact: true }).waitFor({ timeout: 120_000 });
    await page.goto(`${origin}/replication`);
    await reloadUntil(page, 'Failed paths');
    await page.getByText('Failed paths').click();
    await page.locator('details[open]').getByText('/buckets/holidays/clash').waitFor();
    await page.screenshot({ path: join(screenshots, 'failed-paths.png') });
    const skip = page.getByRole('button', { name: 'Skip until next change' });
    assert.ok(await skip.evaluate(button => button.getBoundingClientRect().right < document.querySelector('main').getBoundingClientRect().right
      && button.closest('.table-scroll').scrollWidth <= button.closest('.table-scroll').clientWidth), 'the button can be seen without scrolling');
    await skip.click();
    await page.getByText('will apply it within a few seconds').waitFor();
    for (let tries = 0; await page.getByText('Failed paths').count(); tries++) {
      assert.ok(tries < 60, 'the failed path is still listed');
      await page.waitForTimeout(1000);
      await page.reload();
    }
  });
  await step('a rule that makes a folder read-only is diagnosed and removed', async () => {
    await server.shell('fs.configure -locationPrefix=/buckets/holidays/shut/ -readOnly=true -apply');
    await page.goto(`${origin}/diagnostics?target=holidays/shut/new.txt`);
    await page.getByRole('heading', { name: 'Write blocked: a path rule makes /buckets/holidays/shut/ read-only' }).waitFor();
    await page.screenshot({ path: join(screenshots, 'read-only-rule.png') });
    await page.getByRole('button', { name: 'Make path writable' }).click();
    await page.waitForLoadState();
    await page.screenshot({ path: join(screenshots, 'read-only-removed.png') });
    await page.goto(`${origin}/diagnostics?target=holidays/shut/new.txt`);
    await reloadUntil(page, 'no read-only rule applies');
  });
  await step('no axe-core violations, overflow or script errors on any page', async () => {
    await (await looker(browser, { cookies: [], origins: [] }, origin, screenshots, problems))('login', 'login');
    const look = await looker(browser, await context.storageState(), origin, screenshots, problems);
    await page.goto(`${origin}/servers`);
    const flags = await page.locator('main a[href^="flags?"]').first().getAttribute('href');
    for (const [name, address] of Object.entries({
      overview: '', servers: 'servers', flags, volumes: 'volumes', 'erasure-coded': 'volumes?state=ERASURE_CODED', repairs: 'repairs', buckets: 'buckets',
      objects: 'objects?bucket=holidays', object: 'object?bucket=holidays&key=summer/notes.txt&hours=24',
      versions: 'versions?bucket=holidays', deleted: 'deleted?bucket=holidays', recovery: 'recovery', keys: 'keys', tables: 'tables',
      ...Object.fromEntries(['access', 'versioning', 'object-lock', 'encryption', 'cors', 'notifications', 'quota', 'tags']
        .map(tab => [tab, `bucket?name=holidays&tab=${tab}`])),
      lifecycle: 'bucket?name=holidays&tab=lifecycle&preview=on&days=1&uploads=7',
      users: 'users', sessions: 'sessions', user: 'user?name=vera&bucket=holidays', groups: 'groups',
      group: 'group?name=friends', policies: 'policies', policy: 'policy?arn=arn:aws:iam::000000000000:policy/of-holidays',
      'inline-policy': 'inline-policy?kind=User&principal=vera&policy=cluster', replication: 'replication', events: 'events', diagnostics: 'diagnostics?target=holidays&user=otto',
      rejected: `diagnostics?target=${rejected}`, search: 'search?q=h',
    })) await look(address, name);
    assert.deepEqual(problems, []);
  });
  await step('logging out ends the session', async () => {
    await page.goto(`${origin}/`);
    await page.getByRole('button', { name: 'Log out' }).click();
    await page.getByLabel('Access key').fill(server.key);
    await page.getByLabel('Secret key').fill('wrong');
    await page.getByRole('button', { name: 'Log in' }).click();
    await page.getByText('Invalid access key or secret key').waitFor();
    await page.goto(`${origin}/buckets`);
    await page.getByLabel('Access key').waitFor();
  });
  await server.stop();
  await comeFromMinio(step, logIn, screenshots);
  console.log(`${steps} steps passed; screenshots are in ${screenshots}`);
} finally {
  await browser.close();
  hook.stop();
  await server.stop();
}
