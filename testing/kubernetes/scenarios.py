"""The scenarios of testing/kubernetes/run. Each is a function whose docstring is its description."""
import json
import os
import subprocess
import sys
import time
import traceback

from clients import CHART, CHECKOUT, Load, Namespace, S3, content, request, run, wait_for

ROUNDS = int(os.environ.get("ROUNDS", "3"))
SERVERS = "statefulset/kelp-server"
SCENARIOS = {}


def scenario(function):
    SCENARIOS[function.__name__.replace("_", "-")] = function
    return function


def component(name):
    return "-l", f"app.kubernetes.io/component={name}"


def require_closed(address):
    """Fails if a master, volume server or filer at the address serves an anonymous client."""
    for port, method, path in ((9333, "GET", "/dir/assign"), (8888, "GET", "/buckets/"), (8888, "PUT", "/file"), (8333, "GET", "/"),
                               (8080, "PUT", "/1,01637037d6"), (9340, "PUT", "/1,01637037d6"), (7333, "PUT", "/file")):
        try:
            status, _ = request(address, port, method, path, b"x" if method == "PUT" else b"")
        except ConnectionRefusedError:
            continue
        assert status in (401, 403, 404, 405), f"anonymous {method} {address}:{port}{path}: {status}"


@scenario
def chart():
    """rendering is repeatable and valid in both shapes, and wrong values are rejected"""
    render = "helm", "template", "kelp", CHART, "-f", "-"
    ingress = {"enabled": True, "host": "s3.example.com", "tlsSecret": "tls"}
    everything = {"s3": {"ingress": ingress, "domainName": "s3.example.com", "tlsSecret": "tls"}, "console": {"ingress": ingress},
                  "topology": {"zonesAsRacks": True}, "monitoring": {"dashboard": True}, "buckets": [{"name": "abc"}],
                  "csi": {"enabled": True, "sidecars": {"snapshotter": "snapshotter"}}}
    for values in {}, everything, everything | {"allInOne": {"enabled": False}}:
        manifests = run(*render, stdin=json.dumps(values))
        assert manifests == run(*render, stdin=json.dumps(values)), "two renderings differ"
        run("kubectl", "apply", "--dry-run=server", "-f", "-", stdin=manifests)
    for wrong in ("master: {defaultReplication: 010}", "allInOne: {replicas: 2}", "allinone: {}", "buckets: [{name: A}]",
                  "master: {defaultReplication: '003'}"):
        assert subprocess.run(render, input=wrong, text=True, capture_output=True).returncode, f"accepted {wrong}"


@scenario
def image():
    """without arguments, the image serves S3 and the console with the key from its environment, and nothing else"""
    with Namespace("baseline") as space:
        space.create("Service", "s3", spec={"ports": [{"port": 8333}]})  # Sets S3_PORT in the pod.
        variables = {"AWS_ACCESS_KEY_ID": "tester", "AWS_SECRET_ACCESS_KEY": "secret-of-tester", "S3_BUCKET": "first"}
        space.pod("kelp", env=[{"name": name, "value": value} for name, value in variables.items()],
                  securityContext={"runAsNonRoot": True, "readOnlyRootFilesystem": True, "capabilities": {"drop": ["ALL"]}},
                  readinessProbe={"exec": {"command": ["/healthcheck"]}, "periodSeconds": 2, "timeoutSeconds": 5})
        space.await_ready("kelp")
        address = space.get("pod/kelp")["status"]["podIP"]
        s3 = S3(address, "tester", "secret-of-tester")
        s3.put("/first/object", b"hello")
        s3.require("/first/object", b"hello")
        assert request(address, 23646, "GET", "/")[0] < 400
        require_closed(address)
        assert space.shell("kelp", "curl -s -o /dev/null -w '%{http_code}' localhost:8333/first/object") == "403"
        assert "first" in space.shell("kelp", "echo s3.bucket.list | weed shell")


@scenario
def compose():
    """the services of container/compose.yaml, as pods that start in reverse order"""
    document = "apiVersion: v1\nkind: Compose\nmetadata: {name: compose}\n" + (CHECKOUT / "container/compose.yaml").read_text()
    services = json.loads(run("kubectl", "label", "--local", "-o", "json", "-f", "-", "parsed=true", stdin=document))["services"]
    with Namespace("baseline") as space:
        for name in "s3", "filer", "volume", "master":
            variables = {key: "compose-secret" if "${" in value else value for key, value in services[name]["environment"].items()}
            space.create("Service", name, spec={"clusterIP": "None", "publishNotReadyAddresses": True, "selector": {"name": name}})
            space.pod(name, {"restartPolicy": "Never"}, args=services[name]["command"].split(),
                      env=[{"name": key, "value": value} for key, value in variables.items()],
                      readinessProbe={"exec": {"command": ["/healthcheck"]}, "periodSeconds": 2, "timeoutSeconds": 5})
            space.kubectl("label", "pod", name, f"name={name}")
            if name == "s3":
                time.sleep(30)  # The filer's name does not resolve yet.
        space.await_ready("--all")
        s3 = S3(space.get("pod/s3")["status"]["podIP"], "compose-secret", "compose-secret")
        s3.put("/bucket")
        s3.put("/bucket/object", content("compose"))
        s3.require("/bucket/object", content("compose"))


@scenario
def install():
    """helm test, no anonymous access, declared buckets and users, and 20 buckets on claims of 5Gi"""
    with Namespace() as space:
        space.create("Secret", "reader", stringData={"access_key_id": "READER", "secret_access_key": "secret-of-reader"})
        document = {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::bucket-0/*"}]}
        space.helm(buckets=[{"name": f"bucket-{i}", "anonymousRead": i == 1} for i in range(20)],
                   policies=[{"name": "read", "document": document}],
                   users=[{"name": "reader", "existingSecret": "reader", "policies": ["read"]}])
        run("helm", "-n", space.name, "test", "kelp")
        s3 = space.s3()
        for path in (f"/bucket-{i}/object" for i in range(20)):
            s3.put(path, content(path))
            s3.require(path, content(path))
        reader = S3(s3.host, "READER", "secret-of-reader")
        reader.require("/bucket-0/object", content("/bucket-0/object"))
        assert reader.send("GET", "/bucket-2/object")[0] == 403
        assert [request(s3.host, 8333, "GET", f"/bucket-{i}/object")[0] for i in (0, 1)] == [403, 200]
        require_closed(space.get("pod/kelp-server-0")["status"]["podIP"])
        space.helm()
        assert "0 changes" in space.kubectl("logs", "job/kelp-apply")
        assert space.s3().secret == s3.secret, "the upgrade changed the key"


@scenario
def rolling():
    """no request fails during kubectl rollout restart and helm upgrade, $ROUNDS times each (default 3)"""
    with Namespace() as space:
        space.helm()
        for n in range(ROUNDS):
            with Load(space.s3()) as load:
                space.kubectl("rollout", "restart", SERVERS)
                space.await_rollout(SERVERS)
            load.require_flawless("rollout restart")
            with Load(space.s3()) as load:
                space.helm(allInOne={"podAnnotations": {"round": str(n)}})
                space.await_rollout(SERVERS)
            load.require_flawless("helm upgrade")


def await_healthy(space):
    wait_for("cluster.check to pass", lambda: space.shell("kelp-server-0", "echo cluster.check | weed shell"))


@scenario
def deletion():
    """deleting all pods, and then one pod with its claim, loses nothing and heals"""
    with Namespace() as space:
        space.helm()
        with Load(space.s3()) as load:
            wait_for("some objects", lambda: len(load.acknowledged) > 20)
            space.kubectl("delete", "pods", *component("server"), "--grace-period=1")
            space.await_rollout(SERVERS)
            await_healthy(space)
            space.kubectl("delete", "pvc/data-kelp-server-1", "pod/kelp-server-1")
            space.await_rollout(SERVERS)
            await_healthy(space)
        load.verify()
        wrong = [failure for failure in load.failures if "wrong content" in failure or ": 404" in failure]
        assert not wrong, wrong


@scenario
def scaling():
    """no request fails while the release grows from three pods to five"""
    with Namespace() as space:
        space.helm()
        with Load(space.s3()) as load:
            space.helm(allInOne={"replicas": 5})
            space.await_rollout(SERVERS)
            await_healthy(space)
        load.require_flawless("scaling")
        members = space.shell("kelp-server-4", "echo cluster.ps | weed shell")
        assert members.count("kelp-server-4.") >= 2, members


@scenario
def separate():
    """separate masters, volume servers, filer and gateway, with zones as racks"""
    with Namespace() as space:
        space.helm(allInOne={"enabled": False}, master={"replicas": 1, "defaultReplication": "001"}, volume={"replicas": 2},
                   filer={"replicas": 1}, s3={"replicas": 1}, topology={"zonesAsRacks": True}, buckets=[{"name": "first"}])
        run("helm", "-n", space.name, "test", "kelp")
        topology = space.shell("kelp-master-0", "echo volume.list | weed shell")
        assert "zone-a" in topology, topology
        for pod in "master", "volume", "filer":
            require_closed(space.get(f"pod/kelp-{pod}-0")["status"]["podIP"])


def install_driver(space):
    sidecars = {"provisioner": "docker.io/library/csi-provisioner:test", "resizer": ""}
    space.helm(allInOne={"replicas": 1}, csi={"enabled": True, "sidecars": sidecars})
    space.await_ready(*component("csi-node"))


@scenario
def csi_sanity():
    """csi-sanity against the driver's node pod"""
    with Namespace("privileged") as space:
        install_driver(space)
        scratch = f"/var/lib/kubelet/plugins/{space.name}"
        os.makedirs(scratch)
        report = run("csi-sanity", "-csi.endpoint=unix:///var/lib/kubelet/plugins/csi.kelpfs.dev/csi.sock", "-ginkgo.no-color",
                     f"-csi.mountdir={scratch}/mount", f"-csi.stagingdir={scratch}/staging")
        print(" ", *(line for line in report.splitlines() if "Passed" in line))


@scenario
def csi():
    """two pods append to an open file while each driver pod is replaced; size, df and fsGroup"""
    with Namespace("privileged") as space:
        install_driver(space)
        space.create("PersistentVolumeClaim", "shared", spec={
            "accessModes": ["ReadWriteMany"], "storageClassName": "kelp", "resources": {"requests": {"storage": "16Mi"}}})
        append = ('exec 3>>/shared/log; n=0; until [ -e /tmp/stop ]; do n=$((n + 1)); echo "$HOSTNAME $n" >&3; sleep 0.1; done;'
                  'exec 3>&-; echo $n >/tmp/count; exec sleep 3600')
        for name in "a", "b":
            spec = {"restartPolicy": "Never", "terminationGracePeriodSeconds": 1, "securityContext": {"fsGroup": 2000},
                    "volumes": [{"name": "shared", "persistentVolumeClaim": {"claimName": "shared"}}]}
            space.pod(name, spec, command=["sh", "-euc", append], volumeMounts=[{"name": "shared", "mountPath": "/shared"}])
        space.await_ready("a", "b")
        for name in "csi-node", "csi-keeper", "csi-controller", "csi-node":
            space.kubectl("delete", "pods", *component(name))
            space.await_ready(*component(name))
            space.shell("a", "ls /shared")
        counts = {name: int(space.shell(name, "touch /tmp/stop; until [ -s /tmp/count ]; do sleep 1; done; cat /tmp/count")) for name in "ab"}
        lines = space.shell("b", "cat /shared/log").splitlines()
        for name, count in counts.items():
            assert [line for line in lines if line.startswith(name)] == [f"{name} {n + 1}" for n in range(count)], f"lines of {name} are missing"
        print(f"  all {len(lines)} lines are there")
        assert space.shell("a", "stat -c %g /shared/log").strip() == "2000"
        assert space.shell("a", "df -Pk /shared").split()[-5] == "16384"
        assert "quota" in space.shell("a", "dd if=/dev/zero of=/shared/large bs=1M count=20 conv=fsync 2>&1 || true").lower()
        bucket = space.get("pvc/shared")["spec"]["volumeName"]
        space.kubectl("delete", "pod/a", "pod/b", "pvc/shared")
        wait_for("the bucket to be deleted", lambda: bucket not in space.shell("kelp-server-0", "echo s3.bucket.list | weed shell"))


def main(names):
    if names == ["--list"]:
        for name, function in SCENARIOS.items():
            print(f"{name:12}{function.__doc__}")
        return 0
    if unknown := set(names) - set(SCENARIOS):
        sys.exit(f"unknown scenarios {sorted(unknown)}; expected some of {list(SCENARIOS)}")
    failures = 0
    for name in names or SCENARIOS:
        start = time.monotonic()
        try:
            SCENARIOS[name]()
            print(f"ok: {name} ({time.monotonic() - start:.0f} s)", flush=True)
        except (AssertionError, OSError):
            failures += 1
            print(f"{traceback.format_exc()}FAILED: {name}", flush=True)
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
