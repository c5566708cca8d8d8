"""The scenarios of testing/kubernetes/run. Each is a function whose docstring is its description."""
import concurrent.futures
import contextlib
import json
import os
import random
import subprocess
import sys
import tempfile
import time
import traceback

from clients import CHART, CHECKOUT, Load, Namespace, S3, content, request, run, variables, wait_for

ROUNDS = int(os.environ.get("ROUNDS", "3"))
SERVERS = "statefulset/kelp-server"
DRIVER = "csi.kelpfs.dev"
HEALTHCHECK = {"exec": {"command": ["/healthcheck"]}, "periodSeconds": 2, "timeoutSeconds": 5}
SCENARIOS = {}


def scenario(function):
    SCENARIOS[function.__name__.replace("_", "-")] = function
    return function


def component(name):
    return "-l", f"app.kubernetes.io/component={name}"


def parse(manifest):
    """Parses YAML, for which Python has no module of its own."""
    return json.loads(run("kubectl", "label", "--local", "-o", "json", "-f", "-", "parsed=true", stdin=manifest))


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
        space.pod("kelp", env=variables(AWS_ACCESS_KEY_ID="tester", AWS_SECRET_ACCESS_KEY="secret-of-tester", S3_BUCKET="first"),
                  securityContext={"runAsNonRoot": True, "readOnlyRootFilesystem": True, "capabilities": {"drop": ["ALL"]}},
                  readinessProbe=HEALTHCHECK)
        space.await_ready("kelp")
        address = space.address("kelp")
        s3 = S3(address, "tester", "secret-of-tester")
        s3.put("/first/object", b"hello")
        s3.require("/first/object", b"hello")
        assert request(address, 23646, "GET", "/")[0] < 400
        require_closed(address)
        assert space.shell("kelp", "curl -s -o /dev/null -w '%{http_code}' localhost:8333/first/object") == "403"
        assert "first" in space.shell("kelp", "echo s3.bucket.list | weed shell")
        size = int(space.shell("kelp", "find / -xdev -type f -exec cat {} + 2>/dev/null | wc -c"))
        print(f"  the image has {size / 1e6:.0f} MB")
        assert size <= 250e6
        # The image keeps only its own platform's native code of this driver.
        space.pod("sqlite", args=["server", "-filer"], readinessProbe={"httpGet": {"path": "/readyz", "port": 8888}},
                  env=variables(WEED_LEVELDB2_ENABLED="false", WEED_SQLITE_ENABLED="true", WEED_SQLITE_DBFILE="/data/filer.db"))
        space.await_ready("sqlite")
        space.shell("sqlite", "test -s /data/filer.db")


@scenario
def memory():
    """eight parallel uploads of 100 MB to a pod with a limit of 512Mi"""
    with Namespace("baseline") as space:
        space.pod("kelp", env=variables(AWS_ACCESS_KEY_ID="tester", AWS_SECRET_ACCESS_KEY="secret-of-tester", S3_BUCKET="first"),
                  resources={"limits": {"memory": "512Mi"}}, readinessProbe=HEALTHCHECK)
        space.await_ready("kelp")
        s3 = S3(space.address("kelp"), "tester", "secret-of-tester", timeout=300)
        body = random.randbytes(100_000_000)
        with concurrent.futures.ThreadPoolExecutor(8) as threads:
            list(threads.map(lambda n: s3.put(f"/first/{n}", body), range(8)))
            list(threads.map(lambda n: s3.require(f"/first/{n}", body), range(8)))
        space.require_no_restarts()


@scenario
def compose():
    """the services of container/compose.yaml, as pods that start in reverse order"""
    services = parse("apiVersion: v1\nkind: Compose\nmetadata: {name: compose}\n" + (CHECKOUT / "container/compose.yaml").read_text())["services"]
    with Namespace("baseline") as space:
        for name in "s3", "filer", "volume", "master":
            environment = {key: "compose-secret" if "${" in value else value for key, value in services[name]["environment"].items()}
            space.headless_service(name)
            space.pod(name, {"restartPolicy": "Never"}, {"name": name}, args=services[name]["command"].split(), env=variables(**environment),
                      securityContext={"readOnlyRootFilesystem": True, "capabilities": {"drop": ["ALL"]}}, readinessProbe=HEALTHCHECK)
            if name == "s3":
                time.sleep(30)  # The filer's name does not resolve yet.
        space.await_ready("--all")
        s3 = S3(space.address("s3"), "compose-secret", "compose-secret")
        s3.put("/bucket")
        s3.put("/bucket/object", content("compose"))
        s3.require("/bucket/object", content("compose"))


def seaweedfs_pod(space, name, arguments, port, probe, **environment):
    """Starts a server as SeaweedFS's chart does, on a claim."""
    kind = name.split("-")[0]
    if not space.kubectl("get", "pvc", name, "--ignore-not-found"):
        space.claim(name, "5Gi", accessModes=["ReadWriteOnce"])
    spec = {"hostname": name, "subdomain": kind, "enableServiceLinks": False, "securityContext": {"fsGroup": 1000},
            "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": name}}, {"name": "logs", "emptyDir": {}}]}
    own_address = {"name": "POD_IP", "valueFrom": {"fieldRef": {"fieldPath": "status.podIP"}}}
    space.pod(name, spec, {"name": kind}, env=[own_address, *variables(**environment)],
              command=["/bin/sh", "-ec", f"exec /usr/bin/weed -logdir=/logs -v=1 {kind} -port={port} -ip.bind=0.0.0.0 -metricsPort=9327 {arguments}"],
              readinessProbe={"httpGet": {"path": probe, "port": port}, "periodSeconds": 2, "timeoutSeconds": 10},
              volumeMounts=[{"name": "data", "mountPath": "/data"}, {"name": "logs", "mountPath": "/logs"}])


@scenario
def seaweedfs():
    """the commands, probes and bucket job of SeaweedFS's chart; a filer that returns with a new address leaves no ghost"""
    with Namespace("baseline") as space:
        master = f"master-0.master.{space.name}"

        def start_filer(name):
            seaweedfs_pod(space, name, f"-ip=$POD_IP -master={master}:9333 -filerGroup=main -dirListLimit=100000 -defaultReplicaPlacement=000",
                          8888, "/", WEED_LEVELDB2_ENABLED="true", WEED_MYSQL_ENABLED="false", WEED_FILER_BUCKETS_FOLDER="/buckets",
                          WEED_FILER_OPTIONS_RECURSIVE_DELETE="false")

        def weed_shell(script, flags=""):
            return space.shell("master-0", f"export WEED_CLUSTER_DEFAULT=sw WEED_CLUSTER_SW_MASTER={master}:9333 "
                                           f"WEED_CLUSTER_SW_FILER=filer.{space.name}:8888; set -o pipefail; {script} | /usr/bin/weed shell {flags}")

        for kind in "master", "volume", "filer":
            space.headless_service(kind)
        seaweedfs_pod(space, "master-0", f"-ip={master} -peers={master}:9333 -mdir=/data -defaultReplication=000 -volumeSizeLimitMB=100 "
                                         "-electionTimeout=10s -heartbeatInterval=300ms", 9333, "/cluster/status",
                      WEED_MASTER_VOLUME_GROWTH_COPY_1="7", WEED_MASTER_VOLUME_GROWTH_COPY_OTHER="1")
        seaweedfs_pod(space, "volume-0", f"-ip=volume-0.volume.{space.name} -master={master}:9333 -dir /data -max 0 -readMode=proxy "
                                         "-minFreeSpacePercent=1 -compactionMBps=50", 8080, "/healthz")
        start_filer("filer-0")
        start_filer("filer-1")
        seaweedfs_pod(space, "s3-0", f"-filer=filer.{space.name}:8888", 8333, "/status")
        space.await_ready("--all")
        space.shell("master-0", f"curl -sS -o /dev/null --max-time 5 http://{master}:9333/cluster/status")
        for command in ("s3.bucket.create --name public", "s3.bucket.create --name locked --withLock", "s3.bucket.lock -name locked -enable",
                        "s3.bucket.versioning -name public -status Enabled", "s3.bucket.create --name brief",
                        "fs.configure -locationPrefix=/buckets/brief/ -ttl=7d -apply",
                        "s3.configure --user anonymous --buckets public --actions Read --apply true",
                        "s3.configure -user admin -access_key tester -secret_key secret-of-tester -actions Admin -apply"):
            weed_shell(f"/bin/echo '{command}'")
        assert weed_shell("/bin/echo s3.bucket.list").split().count("public") == 1
        s3 = S3(space.address("s3-0"), "tester", "secret-of-tester")
        wait_for("the gateway to know the key", lambda: s3.send("PUT", "/public/before", content("before"))[0] == 200)
        assert [request(s3.host, 8333, "GET", f"/{bucket}/before")[0] for bucket in ("public", "locked")] == [200, 403]

        for filer in "filer-0", "filer-1":
            old = space.address(filer)
            space.kubectl("delete", "pod", filer)
            start_filer(filer)
            space.await_ready(filer)
            members = wait_for("the filers to be healthy", lambda: weed_shell("echo cluster.filers", "-filerGroup=main"))
            assert f"{space.address(filer)}:" in members and f"{old}:" not in members, members
        wait_for("a write through the new filers", lambda: s3.send("PUT", "/public/after", content("after"))[0] == 200)
        s3.require("/public/before", content("before"))
        space.require_no_restarts()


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
        require_closed(space.address("kelp-server-0"))
        space.helm()
        assert "0 changes" in space.kubectl("logs", "job/kelp-apply")
        assert space.s3().secret == s3.secret, "the upgrade changed the key"


@scenario
def k8up():
    """the names and the key in container/k8up-backup.yaml allow what restic does, with the values in docs/kubernetes.md"""
    secret, schedule = (CHECKOUT / "container/k8up-backup.yaml").read_text().split("\n---\n")
    backend = parse(schedule)["spec"]["backend"]["s3"]
    example = (CHECKOUT / "docs/kubernetes.md").read_text().split("```yaml\n")[1].split("```")[0]
    values = parse("apiVersion: v1\nkind: Values\nmetadata: {name: values}\n" + example)
    with Namespace() as space:
        space.kubectl("create", "-f", "-", stdin=secret)
        space.helm(allInOne={"replicas": 1}, buckets=values["buckets"], users=values["users"])
        key = ":".join(space.secret(backend[field]["name"])[backend[field]["key"]] for field in ("accessKeyIDSecretRef", "secretAccessKeySecretRef"))
        curl = f"curl -sS --fail-with-body --aws-sigv4 aws:amz:us-east-1:s3 -u {key} -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD'"
        for options, target in (("-I", ""), ("", "?location="), ("-T /etc/passwd", "/locks/a"), ("", "?list-type=2"), ("", "/locks/a"),
                                ("-X DELETE", "/locks/a")):
            space.shell("kelp-server-0", f"{curl} {options} '{backend['endpoint']}/{backend['bucket']}{target}'")


@scenario
def own_secrets():
    """existing secrets for the administrator and the cluster, and S3 with TLS"""
    with Namespace() as space, tempfile.TemporaryDirectory() as directory:
        key, certificate = f"{directory}/key", f"{directory}/certificate"
        run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=kelp-s3", "-keyout", key, "-out", certificate)
        space.kubectl("create", "secret", "tls", "tls", "--key", key, "--cert", certificate)
        space.create("Secret", "admin", stringData={"admin_access_key_id": "tester", "admin_secret_access_key": "secret-of-tester"})
        space.create("Secret", "cluster", stringData={f"{server}_{access}_key": random.randbytes(20).hex()
                                                      for server in ("volume", "filer") for access in ("read", "write")})
        space.helm(allInOne={"replicas": 1}, auth={"existingSecret": "admin", "existingClusterSecret": "cluster"}, s3={"tlsSecret": "tls"})
        run("helm", "-n", space.name, "test", "kelp")
        assert not space.kubectl("get", "secrets", "kelp-s3-secret", "kelp-cluster-keys", "--ignore-not-found")
        assert space.shell("kelp-server-0", "curl -s --cacert /tls/tls.crt -o /dev/null -w '%{http_code}' https://kelp-s3:8333/") == "403"


@scenario
def rolling():
    """no request fails during kubectl rollout restart and helm upgrade, $ROUNDS times each (default 3)"""
    with Namespace() as space:
        space.helm(allInOne={"resources": {}})  # The chart's own requests.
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


def volume_files(space, pod):
    return [name for name in space.shell(pod, "ls /data").split() if name.endswith(".dat")]


@scenario
def deletion():
    """deleting all pods, and then one pod with its claim, loses nothing and heals"""
    pods = [f"kelp-server-{n}" for n in range(3)]
    with Namespace() as space:
        space.helm()
        with Load(space.s3()) as load:
            wait_for("some objects", lambda: len(load.acknowledged) > 20)
            space.delete_for_replacement(*(f"pod/{pod}" for pod in pods))
            space.await_rollout(SERVERS)
            await_healthy(space)
            victim = max(pods, key=lambda pod: len(volume_files(space, pod)))
            lost = volume_files(space, victim)
            space.delete_for_replacement(f"pvc/data-{victim}", f"pod/{victim}")
            space.await_rollout(SERVERS)
            await_healthy(space)
            replicas = [name for pod in pods for name in volume_files(space, pod)]
            assert lost and all(replicas.count(name) >= 2 for name in lost), f"{victim} had {lost}, and the pods now have {replicas}"
        load.verify()
        wrong = [failure for failure in load.failures if "wrong content" in failure or ": 404" in failure]
        assert not wrong, wrong
        print(f"  all {len(load.acknowledged)} acknowledged objects are intact")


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
            require_closed(space.address(f"kelp-{pod}-0"))


def install_driver(space):
    run("kubectl", "apply", "--server-side", "-k", os.path.join(os.environ["KELP_CLUSTER"], "snapshot-resources"))
    sidecars = {name: f"docker.io/library/csi-{name}:test" for name in ("provisioner", "resizer", "snapshotter")}
    space.helm(allInOne={"replicas": 1}, csi={"enabled": True, "sidecars": sidecars})
    space.await_ready(*component("csi-node"))


def start_user(space, name, claim, script="exec sleep 3600"):
    """Starts a pod that has the claim at /shared."""
    spec = {"restartPolicy": "Never", "terminationGracePeriodSeconds": 1, "securityContext": {"fsGroup": 2000},
            "volumes": [{"name": "shared", "persistentVolumeClaim": {"claimName": claim}}]}
    space.pod(name, spec, command=["sh", "-euc", script], volumeMounts=[{"name": "shared", "mountPath": "/shared"}])


def await_no_bucket(space, bucket):
    wait_for("the bucket to be deleted", lambda: bucket not in space.shell("kelp-server-0", "echo s3.bucket.list | weed shell"))


@scenario
def csi_sanity():
    """csi-sanity against the driver's node pod"""
    with Namespace("privileged") as space:
        install_driver(space)
        scratch = f"/var/lib/kubelet/plugins/{space.name}"
        os.makedirs(scratch)
        report = run("csi-sanity", f"-csi.endpoint=unix:///var/lib/kubelet/plugins/{DRIVER}/csi.sock", "-ginkgo.no-color",
                     f"-csi.mountdir={scratch}/mount", f"-csi.stagingdir={scratch}/staging")
        print(" ", *(line for line in report.splitlines() if "Passed" in line))


@scenario
def csi():
    """two pods append to an open file while each driver pod is replaced; size, df and fsGroup"""
    with Namespace("privileged") as space:
        install_driver(space)
        space.claim("shared", "16Mi", storageClassName="kelp")
        append = ('exec 3>>/shared/log; n=0; until [ -e /tmp/stop ]; do n=$((n + 1)); echo "$HOSTNAME $n" >&3; sleep 0.1; done;'
                  'exec 3>&-; echo $n >/tmp/count; exec sleep 3600')
        for name in "a", "b":
            start_user(space, name, "shared", append)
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
        await_no_bucket(space, bucket)


@contextlib.contextmanager
def snapshot_controller():
    command = "snapshot-controller", "--kubeconfig", os.environ["KUBECONFIG"]
    with subprocess.Popen(command, stderr=subprocess.DEVNULL) as controller:
        try:
            yield
        finally:
            controller.kill()


def volume_statistics(claim):
    summary = json.loads(run("kubectl", "get", "--raw", "/api/v1/nodes/node/proxy/stats/summary"))
    return next((volume for pod in summary["pods"] for volume in pod.get("volume", []) if volume.get("pvcRef", {}).get("name") == claim), {})


@scenario
def csi_volumes():
    """expansion, snapshots and restores through the sidecars; kubelet's statistics; a static volume"""
    with Namespace("privileged") as space:
        install_driver(space)
        space.claim("first", "16Mi", storageClassName="kelp")
        start_user(space, "a", "first")
        space.await_ready("a")
        space.kubectl("patch", "pvc/first", "-p", json.dumps({"spec": {"resources": {"requests": {"storage": "64Mi"}}}}))
        wait_for("the claim to grow", lambda: space.get("pvc/first")["status"]["capacity"]["storage"] == "64Mi")
        wait_for("df to show the new size", lambda: space.shell("a", "df -Pk /shared").split()[-5] == "65536")
        digest = space.shell("a", "dd if=/dev/urandom of=/shared/large bs=1M count=20 conv=fsync; md5sum /shared/large")

        with snapshot_controller():
            version = "snapshot.storage.k8s.io/v1"
            space.create("VolumeSnapshotClass", space.name, apiVersion=version, driver=DRIVER, deletionPolicy="Delete")
            space.create("VolumeSnapshot", "before", apiVersion=version,
                         spec={"volumeSnapshotClassName": space.name, "source": {"persistentVolumeClaimName": "first"}})
            wait_for("the snapshot", lambda: space.get("volumesnapshot/before").get("status", {}).get("readyToUse"))
            space.shell("a", "echo changed >/shared/large; touch /shared/later")
            space.claim("copy", "32Mi", storageClassName="kelp",
                        dataSource={"apiGroup": "snapshot.storage.k8s.io", "kind": "VolumeSnapshot", "name": "before"})
            start_user(space, "b", "copy")
            space.await_ready("b")
            assert space.shell("b", "md5sum /shared/*") == digest
            assert space.shell("b", "df -Pk /shared").split()[-5] == "32768"
            original, copy = (space.get(f"pvc/{claim}")["spec"]["volumeName"] for claim in ("first", "copy"))
            space.kubectl("delete", "pod/a", "pvc/first", "volumesnapshot/before")
            await_no_bucket(space, original)
        wait_for("kubelet to report the volume's use", lambda: volume_statistics("copy").get("usedBytes", 0) >= 20 << 20)
        assert volume_statistics("copy")["capacityBytes"] == 32 << 20
        space.kubectl("delete", "pod/b")

        # A new mount has nothing cached, so this also shows that the copy outlives its source.
        space.create("PersistentVolume", space.name, spec={
            "accessModes": ["ReadWriteMany"], "capacity": {"storage": "1Mi"}, "storageClassName": "",
            "csi": {"driver": DRIVER, "volumeHandle": f"/buckets/{copy}"}})
        space.claim("static", "1Mi", storageClassName="", volumeName=space.name)
        start_user(space, "c", "static")
        space.await_ready("c")
        assert space.shell("c", "md5sum /shared/*") == digest
        space.kubectl("delete", "pod/c", "pvc/static", f"pv/{space.name}", "pvc/copy")
        await_no_bucket(space, copy)


def main(names):
    if names == ["--list"]:
        for name, function in SCENARIOS.items():
            print(f"{name:18}{function.__doc__}")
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
