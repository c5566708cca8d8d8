"""Clients for the scenarios: kubectl, helm, and S3 without retries. They work only on the test cluster's node."""
import base64
import contextlib
import glob
import hashlib
import hmac
import http.client
import json
import os
import pathlib
import random
import subprocess
import threading
import time

CHECKOUT = pathlib.Path(__file__).resolve().parents[2]
CHART = str(CHECKOUT / "deploy/helm/kelp")
IMAGE = "docker.io/library/kelp:test"
TIMEOUT_SECONDS = 600


def run(*command, stdin=None):
    done = subprocess.run(command, input=stdin, text=True, capture_output=True)
    assert done.returncode == 0, f"{' '.join(command)} failed:\n{done.stdout}{done.stderr}"
    return done.stdout


def wait_for(what, condition):
    """Polls until the condition returns something true. An AssertionError or OSError counts as false."""
    deadline, last = time.monotonic() + TIMEOUT_SECONDS, None
    while time.monotonic() < deadline:
        try:
            if last := condition():
                return last
        except (AssertionError, OSError) as error:
            last = error
        time.sleep(2)
    raise AssertionError(f"timed out waiting for {what}: {last}")


class PodLogs:
    """Keeps the logs of a namespace's pods, which kubelet deletes with the pod, by linking to them."""

    def __init__(self, namespace):
        self.namespace, self.links = namespace, pathlib.Path("/var/log", namespace)
        self.links.mkdir()
        self.stopped = threading.Event()
        threading.Thread(target=self.follow, daemon=True).start()

    def follow(self):
        while not self.stopped.wait(1):
            for log in glob.glob(f"/var/log/pods/{self.namespace}_*/*/*.log"):
                with contextlib.suppress(FileExistsError, FileNotFoundError):
                    os.link(log, self.links / "_".join(log.split("/")[-3:]))

    def save(self):
        """Merges the logs by time into a file that outlives the cluster, and returns its path."""
        lines = []
        for log in self.links.iterdir():
            for line in log.read_text(errors="replace").splitlines():
                moment, _, _, text = (line + " ").split(" ", 3)
                lines.append((moment, log.name.split("_")[1], text))
        merged = pathlib.Path(os.environ["KELP_CLUSTER"], f"{self.namespace}.log")
        merged.write_text("".join(f"{moment[11:23]} {pod} {text}\n" for moment, pod, text in sorted(lines, key=lambda line: line[0])))
        return merged

    def stop(self):
        self.stopped.set()


class Namespace:
    """A new namespace that enforces a Pod Security level. If a scenario fails, it saves the pods' logs."""

    def __init__(self, security="restricted"):
        self.name = f"test-{random.randrange(1 << 20):x}"
        self.values = {}
        self.logs = PodLogs(self.name)
        run("kubectl", "create", "namespace", self.name)
        run("kubectl", "label", "namespace", self.name, f"pod-security.kubernetes.io/enforce={security}")

    def __enter__(self):
        return self

    def __exit__(self, failure, *_):
        if failure:
            print(self.kubectl("get", "pods", "-o", "wide"))
            print("The pods' logs are in", self.logs.save(), flush=True)
        self.logs.stop()
        # Volumes can be released only while the driver is installed.
        self.kubectl("delete", "pods", "-l", "!app.kubernetes.io/name", "--grace-period=1", f"--timeout={TIMEOUT_SECONDS}s")
        subprocess.run(["helm", "-n", self.name, "uninstall", "--ignore-not-found", "kelp"], capture_output=True)
        self.kubectl("delete", "pods", "--all", "--grace-period=1", "--wait=false")
        run("kubectl", "delete", "namespace", self.name, "--wait=false")

    def kubectl(self, *arguments, stdin=None):
        return run("kubectl", "-n", self.name, *arguments, stdin=stdin)

    def get(self, resource):
        return json.loads(self.kubectl("get", resource, "-o", "json"))

    def create(self, kind, name, labels=None, **fields):
        metadata = {"name": name, "labels": labels or {}}
        self.kubectl("create", "-f", "-", stdin=json.dumps({"apiVersion": "v1", "kind": kind, "metadata": metadata, **fields}))

    def pod(self, name, spec=None, labels=None, **container):
        containers = [{"name": "main", "image": IMAGE, "imagePullPolicy": "Never", **container}]
        self.create("Pod", name, labels, spec={"containers": containers, **(spec or {})})

    def claim(self, name, size, **spec):
        self.create("PersistentVolumeClaim", name, spec={"accessModes": ["ReadWriteMany"], "resources": {"requests": {"storage": size}}, **spec})

    def headless_service(self, name):
        """Gives the pods with the label name=NAME their DNS names, whether or not they are ready."""
        self.create("Service", name, spec={"clusterIP": "None", "publishNotReadyAddresses": True, "selector": {"name": name}})

    def address(self, pod):
        return self.get(f"pod/{pod}")["status"]["podIP"]

    def require_no_restarts(self):
        for pod in self.get("pods")["items"]:
            for container in pod["status"].get("containerStatuses", []):
                assert not container["restartCount"], f"{pod['metadata']['name']} restarted: {container['lastState']}"

    def shell(self, pod, script):
        return self.kubectl("exec", pod, "--", "sh", "-euc", script)

    def delete_for_replacement(self, *resources):
        """Deletes resources that return under the same names, for which kubectl may wait forever, and waits until the old ones are gone."""
        def identities():
            return set(self.kubectl("get", *resources, "--ignore-not-found", "--no-headers", "-o", "custom-columns=:metadata.uid").split())

        old = identities()
        self.kubectl("delete", *resources, "--grace-period=1", "--wait=false")
        wait_for(f"{resources} to be deleted", lambda: not old & identities())

    def await_ready(self, *selection):
        wait_for(f"{selection} to be ready", lambda: self.kubectl("wait", "--for=condition=Ready", "--timeout=20s", "pod", *selection))

    def await_rollout(self, resource):
        self.kubectl("rollout", "status", resource, f"--timeout={TIMEOUT_SECONDS}s")

    def helm(self, **values):
        """Installs or upgrades the release "kelp". Top-level values that are not given stay as they are."""
        for component in "allInOne", "master", "volume", "filer", "s3":
            small = {"resources": {"requests": {"cpu": "50m", "memory": "256Mi"}}} | ({} if component == "s3" else {"data": {"size": "5Gi"}})
            values[component] = {**small, **self.values.get(component, {}), **values.get(component, {})}
        self.values |= values | {"image": {"repository": IMAGE.split(":")[0], "tag": "test", "pullPolicy": "Never"}}
        run("helm", "-n", self.name, "upgrade", "--install", "kelp", CHART, "--wait", f"--timeout={TIMEOUT_SECONDS}s", "-f", "-",
            stdin=json.dumps(self.values))

    def secret(self, name):
        return {key: base64.b64decode(value).decode() for key, value in self.get(f"secret/{name}")["data"].items()}

    def s3(self):
        """Returns a client of the release's Service, with the administrator's key."""
        secret = self.secret("kelp-s3-secret")
        return S3(self.get("service/kelp-s3")["spec"]["clusterIP"], secret["admin_access_key_id"], secret["admin_secret_access_key"])


def variables(**values):
    return [{"name": name, "value": value} for name, value in values.items()]


def request(host, port, method, path, body=b"", headers=None, timeout=10):
    connection = http.client.HTTPConnection(host, port, timeout=timeout)
    try:
        connection.request(method, path, body, headers or {})
        response = connection.getresponse()
        return response.status, response.read()
    finally:
        connection.close()


class S3:
    """Sends each request once, on a new connection."""

    def __init__(self, host, key, secret, timeout=10):
        self.host, self.key, self.secret, self.timeout = host, key, secret, timeout

    def send(self, method, path, body=b""):
        now = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
        scope = [now[:8], "us-east-1", "s3", "aws4_request"]
        digest = hashlib.sha256(body).hexdigest()
        headers = {"host": f"{self.host}:8333", "x-amz-content-sha256": digest, "x-amz-date": now}
        canonical = "\n".join([method, path, "", *(f"{k}:{v}" for k, v in headers.items()), "", ";".join(headers), digest])
        signature = f"AWS4{self.secret}".encode()
        for part in *scope, "\n".join(["AWS4-HMAC-SHA256", now, "/".join(scope), hashlib.sha256(canonical.encode()).hexdigest()]):
            signature = hmac.digest(signature, part.encode(), "sha256")
        headers["authorization"] = (f"AWS4-HMAC-SHA256 Credential={self.key}/{'/'.join(scope)}, "
                                    f"SignedHeaders={';'.join(headers)}, Signature={signature.hex()}")
        return request(self.host, 8333, method, path, body, headers, self.timeout)

    def put(self, path, body=b""):
        status, response = self.send("PUT", path, body)
        assert status == 200, f"PUT {path}: {status} {response[:400]}"

    def require(self, path, body):
        status, response = self.send("GET", path)
        assert status == 200, f"GET {path}: {status} {response[:400]}"
        assert response == body, f"GET {path}: wrong content"


def content(path):
    return random.Random(path).randbytes(20_000)


class Load:
    """Writes new objects, and reads acknowledged ones, about five times a second each."""

    def __init__(self, s3):
        self.s3, self.bucket = s3, f"/load-{random.randrange(1 << 30)}"
        self.acknowledged, self.failures, self.requests = [], [], 0
        self.slowest = 0, ""
        self.stopped = threading.Event()
        self.threads = [threading.Thread(target=self.repeat, args=(step,)) for step in (self.write, self.read)]

    def __enter__(self):
        self.s3.put(self.bucket)
        self.write()
        for thread in self.threads:
            thread.start()
        return self

    def __exit__(self, *_):
        self.stopped.set()
        for thread in self.threads:
            thread.join()

    def write(self):
        path = f"{self.bucket}/{time.time_ns()}"
        self.s3.put(path, content(path))
        self.acknowledged.append(path)

    def read(self):
        path = random.choice([self.acknowledged[-1], random.choice(self.acknowledged)])
        self.s3.require(path, content(path))

    def repeat(self, step):
        while not self.stopped.wait(0.2):
            self.requests += 1
            start = time.time()
            try:
                step()
            except (AssertionError, OSError, http.client.HTTPException) as error:
                self.failures.append(f"{time.strftime('%T', time.gmtime(start))} {step.__name__}: {error!r}")
            self.slowest = max(self.slowest, (time.time() - start, time.strftime("%T", time.gmtime(start))))

    def verify(self):
        for path in self.acknowledged:
            self.s3.require(path, content(path))

    def require_flawless(self, what):
        print(f"  {what}: {len(self.failures)} of {self.requests} requests failed; the slowest took {self.slowest[0]:.1f} s at {self.slowest[1]}", flush=True)
        assert not self.failures, "\n".join(self.failures[:30])
        self.verify()
