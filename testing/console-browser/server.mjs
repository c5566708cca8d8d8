// A dedicated test cluster in a new directory.
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { createServer as createSocket } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

const START_MS = 300_000;
const HOST = '127.0.0.1';
let nextPort = 11_000 + Math.floor(Math.random() * 5000);

export async function freePort() {
  const isFree = port => new Promise(answer => {
    const server = createSocket().on('error', () => answer(false)).listen(port, () => server.close(() => answer(true)));
  });
  // The gRPC port is 10000 above. Both stay below the range from which outgoing connections get their ports.
  while (true) {
    const port = nextPort++;
    if (await isFree(port) && await isFree(port + 10_000)) return port;
  }
}

function weed(directory, environment, ...flags) {
  const command = (process.env.KELP_WEED ?? resolve('weed')).split(' ');
  return spawn(command[0], [...command.slice(1), ...flags], {
    cwd: directory, env: { ...process.env, ...environment, KELP_LOCAL_KEY_DIR: join(directory, 'keys') }, stdio: ['pipe', 'pipe', 'pipe'],
  });
}

async function end(child) {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const ended = new Promise(done => child.on('exit', done));
  child.kill();
  await ended;
}

/**
 * Starts weed mini.
 * @param security its security.toml
 * @returns its printed link, the generated key if there is one, the address of S3, and functions
 */
export async function start(security, environment = {}, ...flags) {
  const directory = mkdtempSync(join(tmpdir(), 'kelp-console-'));
  writeFileSync(join(directory, 'security.toml'), security, { mode: 0o600 });
  const ports = {};
  for (const each of ['master', 'volume', 'filer', 's3', 'webdav', 'admin']) ports[each] = await freePort();
  const child = weed(directory, environment, 'mini', `-dir=${directory}`, ...flags, ...Object.entries(ports).map(([name, port]) => `-${name}.port=${port}`));
  const children = [child];
  let out = '';
  let log = '';
  child.stderr.on('data', text => { log += text; });
  const link = await new Promise((found, failed) => {
    const timer = setTimeout(() => failed(new Error(`no link after ${START_MS} ms:\n${out}${log.slice(-2000)}`)), START_MS);
    child.stdout.on('data', text => {
      out += text;
      const printed = out.match(/https?:\S+login\?link=\S+/);
      if (printed) { clearTimeout(timer); found(printed[0]); }
    });
    child.on('exit', code => failed(new Error(`weed mini ended with ${code}:\n${out}${log.slice(-2000)}`)));
  });
  async function run(input, ...command) {
    const tool = weed(directory, environment, ...command);
    let printed = '';
    for (const stream of [tool.stdout, tool.stderr]) stream.on('data', text => { printed += text; });
    tool.stdin.end(input);
    await new Promise(done => tool.on('close', done));
    return printed;
  }
  return {
    link,
    key: out.match(/AWS_ACCESS_KEY_ID=(\S+)/)?.[1],
    secret: out.match(/AWS_SECRET_ACCESS_KEY=(\S+)/)?.[1],
    s3: `http://${HOST}:${ports.s3}`,
    /** Runs weed with the given standard input and arguments. @returns what it prints */
    run,
    /** Runs a command of weed shell. @returns what it prints */
    shell: command => run(`${command}\n`, 'shell', `-master=${HOST}:${ports.master}`),
    /** Continuously replicates all files to a directory until shutdown. */
    startBackup() {
      writeFileSync(join(directory, 'replication.toml'), `[sink.local]\nenabled = true\ndirectory = "${directory}/copy"\n`);
      children.push(weed(directory, environment, 'filer.backup', `-filer=${HOST}:${ports.filer}`, '-filerPath=/buckets'));
    },
    async stop() {
      for (const each of children.reverse()) await end(each);
      rmSync(directory, { recursive: true, force: true });
    },
  };
}

/** An event receiver. @returns its address, the bodies received, and a function that stops it */
export async function startHook() {
  const bodies = [];
  const hook = createServer(async (incoming, reply) => {
    let body = '';
    for await (const chunk of incoming) body += chunk;
    bodies.push(body);
    reply.end();
  });
  await new Promise(done => hook.listen(0, HOST, done));
  return { address: `http://${HOST}:${hook.address().port}/secret-path`, bodies, stop: () => hook.close() };
}

/** A proxy that serves the console under a path prefix. @returns the address, and a function that stops it */
export async function startProxy(console_, path) {
  const { hostname, port } = new URL(console_);
  const proxy = createServer((incoming, reply) => {
    if (!incoming.url.startsWith(path)) { reply.statusCode = 404; reply.end('not below the path'); return; }
    const passed = request({ hostname, port, method: incoming.method, path: `/${incoming.url.slice(path.length)}`, headers: incoming.headers }, response => {
      reply.writeHead(response.statusCode, response.headers);
      response.pipe(reply);
    });
    passed.on('error', () => reply.destroy());
    incoming.pipe(passed);
  });
  await new Promise(done => proxy.listen(0, HOST, done));
  return { address: `http://${HOST}:${proxy.address().port}${path}`, stop: () => { proxy.closeAllConnections(); proxy.close(); } };
}
