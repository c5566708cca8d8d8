"""A minimal identity provider that serves two documents and signs tokens with its own key. Pure Python."""
import base64
import hashlib
import http.server
import json
import secrets
import threading
import time

SHA256_PREFIX = bytes.fromhex('3031300d060960864801650304020105000420')


def encoded(data):
    return base64.urlsafe_b64encode(data).rstrip(b'=').decode()


def is_prime(number):
    if any(number % small == 0 for small in (3, 5, 7, 11, 13, 17, 19, 23, 29, 31, 37)):
        return False
    odd, twos = number - 1, 0
    while odd % 2 == 0:
        odd, twos = odd // 2, twos + 1
    for _ in range(16):
        power = pow(secrets.randbelow(number - 3) + 2, odd, number)
        if power in (1, number - 1):
            continue
        for _ in range(twos - 1):
            power = pow(power, 2, number)
            if power == number - 1:
                break
        else:
            return False
    return True


def prime(bits):
    while True:
        number = secrets.randbits(bits) | 3 << (bits - 2) | 1
        if number % 65537 != 1 and is_prime(number):
            return number


class Issuer:
    """Serves its configuration and keys below a path, as Keycloak does for each realm."""

    def __init__(self):
        first, second = prime(1024), prime(1024)
        self.modulus = first * second
        self.exponent = pow(65537, -1, (first - 1) * (second - 1))
        outer = self

        class Documents(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                keys = {'kty': 'RSA', 'kid': 'k', 'use': 'sig', 'e': 'AQAB', 'n': encoded(outer.modulus.to_bytes(256, 'big'))}
                is_keys = self.path.endswith('/keys')
                body = json.dumps({'keys': [keys]} if is_keys else {'issuer': outer.url, 'jwks_uri': outer.url + '/keys'}).encode()
                self.send_response(200)
                self.send_header('Content-Length', str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_):
                pass

        self.server = http.server.ThreadingHTTPServer(('127.0.0.1', 0), Documents)
        self.name = '127.0.0.1:%d/auth/realms/people' % self.server.server_port
        self.url = 'http://' + self.name
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def token(self, **claims):
        payload = {'iss': self.url, 'sub': 'u-1', 'aud': 'account', 'azp': 'shop', 'exp': int(time.time()) + 3600, **claims}
        text = '.'.join(encoded(json.dumps(part).encode()) for part in ({'alg': 'RS256', 'kid': 'k'}, payload))
        digest = SHA256_PREFIX + hashlib.sha256(text.encode()).digest()
        padded = b'\0\1' + b'\xff' * (256 - 3 - len(digest)) + b'\0' + digest
        signature = pow(int.from_bytes(padded, 'big'), self.exponent, self.modulus).to_bytes(256, 'big')
        return text + '.' + encoded(signature)
