// A new user's path through docs/moving-from-minio.md, with a real MinIO and real clients.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort, start } from './server.mjs';

const ROOT = { MINIO_ROOT_USER: 'admin', MINIO_ROOT_PASSWORD: 'change-me' };
const CLIENTS = { 'Environment variables': null, 'AWS CLI profile': 'aws-config', 'rclone configuration': 'rclone.conf', 'MinIO client': null };

/** Runs the steps. @param step reports one step @param logIn returns a page that is logged in */
export async function comeFromMinio(step, logIn, screenshots) {
  const cwd = mkdtempSync(join(tmpdir(), 'kelp-from-minio-'));
  const env = {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('AWS_'))),
    MC_CONFIG_DIR: join(cwd, 'mc'), AWS_CONFIG_FILE: join(cwd, 'aws-config'), RCLONE_CONFIG: join(cwd, 'rclone.conf'),
  };
  const attempt = script => spawnSync('sh', ['-ec', script], { cwd, env, encoding: 'utf8', timeout: 300_000 });
  const sh = script => {
    const { status, stdout, stderr } = attempt(script);
    assert.equal(status, 0, `${script}\n${stdout}${stderr}`);
    return stdout;
  };
  const source = `127.0.0.1:${await freePort()}`;
  const minio = spawn('minio', ['server', 'data', '--address', source], { cwd, env: { ...env, ...ROOT, MINIO_BROWSER: 'off' }, stdio: 'ignore' });
  let server;
  let page;
  try {
    server = await start('', ROOT, '-ip=localhost', '-s3.ip.bind=0.0.0.0', '-admin.ip.bind=0.0.0.0');
    const origin = new URL(server.link).origin;
    await step('a versioned bucket and its users are migrated from MinIO', async () => {
      writeFileSync(join(cwd, 'photos.json'), JSON.stringify(
        { Version: '2012-10-17', Statement: [{ Effect: 'Allow', Action: ['s3:*'], Resource: ['arn:aws:s3:::photos/*'] }] }));
      sh(`until mc alias set minio http://${source} admin change-me; do sleep 1; done
        mc ready minio; mc mb minio/photos minio/private; mc version enable minio/photos
        for text in first second; do echo $text | mc pipe minio/photos/note.txt; done
        mc admin policy create minio photos photos.json
        for user in alice bob; do mc admin user add minio $user $user-secret; done
        mc admin policy attach minio photos --user alice; mc admin policy attach minio readonly --user bob
        mc admin cluster iam export minio`);
      const printed = await server.run('', 'migrate', `-from=http://${source}`, `-to=${server.s3}`, `-iam=${join(cwd, 'minio-iam-info.zip')}`);
      assert.match(printed, /Migration complete.*users +2/s);
      sh(`for user in alice bob; do mc alias set $user ${server.s3} $user $user-secret; done`);
      assert.equal(sh('mc ls --versions alice/photos'), sh('mc ls --versions minio/photos'));
      assert.equal(sh('mc cat bob/photos/note.txt'), 'second\n');
      assert.notEqual(attempt('mc cp photos.json bob/photos').status, 0);
      assert.notEqual(attempt('mc ls alice/private').status, 0);
    });
    await step("MinIO's root credentials open the console, which shares a migrated file", async () => {
      page = await logIn(`${origin}/`, ROOT.MINIO_ROOT_USER, ROOT.MINIO_ROOT_PASSWORD);
      await page.getByRole('link', { name: 'root', exact: true }).waitFor();
      for (const name of ['Buckets', 'photos', 'note.txt']) await page.getByRole('link', { name, exact: true }).first().click();
      await page.getByRole('button', { name: 'Create presigned URL' }).click();
      assert.equal(await (await fetch(await page.getByLabel('Presigned URL', { exact: true }).inputValue())).text(), 'second\n');
    });
    await step('lifecycle rules of the console and of mc appear in both', async () => {
      sh(`mc alias set kelp ${server.s3} admin change-me; mc ilm rule add kelp/photos --noncurrent-expire-days 30`);
      await page.goto(`${origin}/bucket?name=photos&tab=lifecycle`);
      await page.getByText('Delete noncurrent versions after 30 days').waitFor();
      await page.getByLabel('Expire objects after days').fill('365');
      await page.getByRole('button', { name: 'Preview rule' }).click();
      await page.getByRole('button', { name: 'Create rule' }).click();
      await page.getByText('Lifecycle rule created.').waitFor();
      assert.match(sh('mc ilm rule export kelp/photos'), /"Days":365/);
    });
    for (const access of ['READ_WRITE', 'UPLOAD']) {
      await step(`the settings of a ${access} key work word for word in aws, rclone and mc`, async () => {
        await page.goto(`${origin}/keys`);
        await page.getByLabel('Name').fill(`app.${access}`);
        await page.locator('select[name="bucket"]').selectOption('photos');
        await page.locator('select[name="access"]').selectOption(access);
        await page.getByRole('button', { name: 'Create access key' }).click();
        for (const [title, file] of Object.entries(CLIENTS)) {
          const card = page.locator('.snippet', { has: page.getByRole('heading', { name: title }) });
          const text = await card.locator('pre').textContent();
          const example = await card.locator('p code').textContent();
          const upload = `by-${title.split(' ')[0]}`;
          writeFileSync(join(cwd, upload), title);
          if (file) writeFileSync(join(cwd, file), text);
          const command = `${file ? '' : text}${example.replace('FILE', upload)}`;
          const printed = sh(command);
          if (access === 'UPLOAD') assert.equal(sh(`mc cat kelp/photos/${upload}`), title);
          else assert.match(printed, /note\.txt/);
          if (title === 'MinIO client') assert.notEqual(attempt(command.replace('/photos', '/private')).status, 0);
        }
        await page.setViewportSize({ width: 1400, height: 900 });
        await page.screenshot({ path: join(screenshots, `new-key-${access}.png`), fullPage: true });
      });
    }
  } finally {
    minio.kill('SIGKILL');
    await server?.stop();
    rmSync(cwd, { recursive: true, force: true });
  }
}
