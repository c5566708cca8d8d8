#!/bin/sh
# paramiko 5.1.0 (PyPI): a file that the server rejects on close appears to be stored. SFTPFile.close ignores the server's response, so
# `with sftp.open(…, "w")` exits without an error. SFTP gateways to a storage backend, and servers with quotas, often learn only on close
# whether they can store a file. The asyncssh client reports the failure against the same server. SFTPClient.put checks the size afterwards,
# which catches it unless an older file had the same length.
#
# Expected: close() raises OSError with the server's message. Seen: it returns silently.
# Needs Python 3.10 or newer. Exits with 1 if the behaviour differs.
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
python3 -m venv "$work/venv"
"$work/venv/bin/pip" install -q --disable-pip-version-check paramiko==5.1.0 asyncssh==2.24.1
cat > "$work/close.py" <<'PYTHON'
import asyncio
import sys
import tempfile
import asyncssh
import paramiko


class Open(asyncssh.SSHServer):
    def begin_auth(self, username):
        return False


class Full(asyncssh.SFTPServer):
    def close(self, file):
        super().close(file)
        raise asyncssh.SFTPFailure('no room for this file')


def with_paramiko(port):
    transport = paramiko.Transport(('127.0.0.1', port))
    transport.start_client(timeout=60)
    transport.auth_none('anybody')
    with paramiko.SFTPClient.from_transport(transport) as sftp:
        try:
            with sftp.open('a', 'w') as file:
                file.write(b'content')
            return 'success'
        except OSError as refused:
            return 'failed: %s' % refused
        finally:
            transport.close()


async def with_asyncssh(port):
    async with asyncssh.connect('127.0.0.1', port, known_hosts=None, username='anybody', config=None) as connection:
        async with connection.start_sftp_client() as sftp:
            try:
                async with sftp.open('a', 'w') as file:
                    await file.write('content')
                return 'success'
            except asyncssh.SFTPError as refused:
                return 'failed: %s' % refused


async def main():
    folder = tempfile.mkdtemp(dir=sys.argv[1])
    server = await asyncssh.create_server(
        Open, '127.0.0.1', 0, server_host_keys=[asyncssh.generate_private_key('ssh-ed25519')],
        sftp_factory=lambda channel: Full(channel, chroot=folder))
    port = server.get_port()
    said = await asyncio.to_thread(with_paramiko, port), await with_asyncssh(port)
    print('paramiko: %s; asyncssh: %s' % said)
    return said == ('success', 'failed: no room for this file')

sys.exit(0 if asyncio.run(main()) else 1)
PYTHON
"$work/venv/bin/python" -W ignore "$work/close.py" "$work"
