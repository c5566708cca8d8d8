#!/bin/sh
# Runs Hadoop's file system contract tests against a dedicated server, using the client jar. Takes two minutes; exits with 1 on any failure
# not listed in docs/hadoop.md.
#
#   mvn -B -ntp -pl :kelp-hadoop -am package -DskipTests && gateways/hadoop/contract.sh
set -eu
cd "$(dirname "$0")/../.."
here=gateways/hadoop
jar=$(ls $here/target/kelp-hadoop-*-client.jar)
work=$(mktemp -d)
port=$((20000 + $$ % 9000))
server=
trap 'if [ -n "$server" ]; then kill $server; wait $server; fi; rm -rf "$work"' EXIT

mvn -B -ntp -q -f $here/src/contract/pom.xml dependency:copy-dependencies -DoutputDirectory="$work/lib"
classpath="$jar:$(printf '%s:' "$work"/lib/*.jar)"
cp -r $here/src/contract/resources "$work/classes"
javac -nowarn -d "$work/classes" -cp "$classpath" $(find $here/src/contract -name '*.java')

mkdir "$work/data"
./weed server -ip=127.0.0.1 -dir="$work/data" -master.port=$port -volume.port=$((port + 1)) -filer -filer.port=$((port + 2)) \
    >"$work/server.log" 2>&1 &
server=$!
for _ in $(seq 300); do
    curl -fso /dev/null "http://127.0.0.1:$((port + 2))/" && break
    kill -0 $server || { cat "$work/server.log"; exit 1; }
    sleep 1
done

java -Dkelp.filer=127.0.0.1:$((port + 2)) -cp "$work/classes:$classpath" org.junit.platform.console.ConsoleLauncher execute \
    --disable-banner --details=tree --scan-classpath "$work/classes"
