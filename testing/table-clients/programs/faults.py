"""
faults.py WEED IDENTITIES KILLS: four writers append through three servers, which are killed in turn, and through proxies
that lose the responses to commits. Every acknowledged row must then be in the table once, and no row twice.
DuckDB adds each row to two tables in one transaction, so it must be in both or in neither.
"""
import collections
import functools
import http.client
import http.server
import itertools
import random
import socket
import subprocess
import sys
import threading
import time
import urllib.request

import pyarrow

import engines

WEED, IDENTITIES, KILLS = sys.argv[1], sys.argv[2], int(sys.argv[3])
SCHEMA = pyarrow.schema([('id', pyarrow.int64())])
acknowledged, lost_responses, ledger_rows, errors = [], [], set(), collections.Counter()
row_ids, commits, is_done = itertools.count(), itertools.count(1), threading.Event()


def is_free(port):
    with socket.socket() as probe:
        return probe.connect_ex(('127.0.0.1', port)) != 0


# With their gRPC ports, these are below the ephemeral range, so no connection takes one while its server is down.
free = (port for port in random.sample(range(12000, 22000), 1000) if is_free(port) and is_free(port + 10000))
PORTS = [list(itertools.islice(free, 5)) for _ in range(3)]


def start(index):
    flags = zip(('master.port', 'volume.port', 'filer.port', 's3.port', 's3.port.iceberg'), PORTS[index])
    with open('server%d.log' % index, 'a') as log:
        return subprocess.Popen(
            [WEED, 'server', '-s3', '-ip=127.0.0.1', '-dir=data%d' % index, '-s3.config=' + IDENTITIES, '-tableBucket=lake',
             '-master.defaultReplication=001', '-master.peers=' + ','.join('127.0.0.1:%d' % each[0] for each in PORTS)]
            + ['-%s=%d' % flag for flag in flags], stdout=log, stderr=log)


def await_until(what, condition):
    deadline = time.monotonic() + 240
    while time.monotonic() < deadline:
        try:
            if condition():
                return
        except OSError:
            pass
        time.sleep(0.2)
    sys.exit('expected that %s; the writers got %s' % (what, errors.most_common(5)))


def await_ready(index):
    def is_ready():
        if servers[index].poll() is not None:
            sys.exit('server %d has exited:\n%s' % (index, open('server%d.log' % index).read()[-2000:]))
        return urllib.request.urlopen('http://127.0.0.1:%d/readyz' % PORTS[index][3], timeout=10)
    await_until('server %d is ready' % index, is_ready)


def await_commits(count):
    target = len(acknowledged) + count
    await_until('the writers commit', lambda: len(acknowledged) >= target)


def proxy(port):
    """Forwards to a catalog. Of the commits that succeed, every third gets 502, 503 or a closed connection instead."""
    class Handler(http.server.BaseHTTPRequestHandler):
        def forward(self):
            body = self.rfile.read(int(self.headers.get('Content-Length', 0)))
            upstream = http.client.HTTPConnection('127.0.0.1', port, timeout=60)
            try:
                upstream.request(self.command, self.path, body, dict(self.headers))
                response = upstream.getresponse()
                status, content = response.status, response.read()
            except (OSError, http.client.HTTPException):
                status, content = 502, b''
            if b'add-snapshot' in body and status < 300 and (number := next(commits)) % 3 == 0:
                status, content = (502, 503, None)[number // 3 % 3], b''
                lost_responses.append(status)
                if status is None:
                    return
            self.send_response(status)
            self.send_header('Content-Type', 'application/json')
            self.send_header('Content-Length', str(len(content)))
            self.end_headers()
            self.wfile.write(content)

        do_GET = do_HEAD = do_POST = forward

        def log_message(self, *_):
            pass

    server = http.server.ThreadingHTTPServer(('127.0.0.1', 0), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return 'http://127.0.0.1:%d' % server.server_port


def with_pyiceberg(uri):
    catalog = engines.pyiceberg(uri)
    return lambda row: catalog.load_table('shop.orders').append(pyarrow.table({'id': [row]}, SCHEMA))


def with_duckdb(uri):
    connection = engines.duck(uri)

    def append(row):
        ledger_rows.add(row)
        with connection.cursor() as cursor:
            cursor.execute('BEGIN; INSERT INTO lake.shop.orders VALUES ({0}); INSERT INTO lake.shop.ledger VALUES ({0}); COMMIT'.format(row))
    return append


def write(connect, uris):
    connect = functools.cache(connect)
    for uri in itertools.cycle(uris):
        row = next(row_ids)
        try:
            connect(uri)(row)
            acknowledged.append(row)
        except Exception as error:
            errors[repr(error)[:200]] += 1
        # Writers that never pause would mostly conflict.
        if is_done.wait(random.uniform(0, 2)):
            return


servers = [start(index) for index in range(3)]
try:
    for index in range(3):
        await_ready(index)
    direct = 'http://127.0.0.1:%d' % PORTS[0][4]
    engines.pyiceberg(direct).create_namespace('shop')
    for name in ('orders', 'ledger'):
        engines.pyiceberg(direct).create_table('shop.' + name, SCHEMA)
    proxies = [proxy(each[4]) for each in PORTS]
    writers = [threading.Thread(target=write, args=(connect, proxies[n:] + proxies[:n]), daemon=True)
               for n, connect in enumerate((with_pyiceberg, with_duckdb) * 2)]
    for writer in writers:
        writer.start()
    for kill in range(KILLS):
        await_commits(4)
        servers[kill % 3].kill()
        servers[kill % 3].wait()
        await_commits(2)
        servers[kill % 3] = start(kill % 3)
        await_ready(kill % 3)
        print('kill %d: %d rows acknowledged' % (kill + 1, len(acknowledged)), flush=True)
    is_done.set()
    for writer in writers:
        writer.join(240)
    rows, ledger = (engines.pyiceberg(direct).load_table('shop.' + name).scan().to_arrow()['id'].to_pylist() for name in ('orders', 'ledger'))
    assert sorted(ledger) == sorted(ledger_rows.intersection(rows)), 'a transaction is incomplete: %s and %s' % (rows, ledger)
    assert lost_responses, 'no response was lost'
    assert set(acknowledged) <= set(rows), 'lost rows: %s' % (set(acknowledged) - set(rows))
    assert len(rows) == len(set(rows)), 'duplicate rows: %s' % sorted(rows)
    with engines.duck(direct) as connection:
        assert connection.sql('SELECT sum(id) FROM lake.shop.orders').fetchone()[0] == sum(rows)
    print('%d kills and %d lost responses: all %d acknowledged rows are among the %d in the table; %d transactions are whole'
          % (KILLS, len(lost_responses), len(acknowledged), len(rows), len(ledger)))
finally:
    for server in servers:
        server.kill()
