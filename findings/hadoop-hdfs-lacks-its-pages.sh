#!/bin/sh
# org.apache.hadoop:hadoop-hdfs 3.5.0 from Maven lacks webapps/, the web UI, which ships only in the binary distribution. A NameNode built
# from Maven dependencies therefore fails to start even if the UI is never used. An empty webapps/hdfs directory on the class path is enough
# (webapps/datanode for a DataNode).
#
# Seen: without it FileNotFoundException: webapps/hdfs not found in CLASSPATH; with it the name node is active.
# Needs Maven and a JDK 17 as java or in JAVA17_HOME. Exits with 1 if the behaviour differs.
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
java=${JAVA17_HOME:+$JAVA17_HOME/bin/}java
cat > "$work/pom.xml" <<'XML'
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>finding</groupId><artifactId>finding</artifactId><version>1</version><packaging>pom</packaging>
  <dependencies>
    <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-client</artifactId><version>3.5.0</version></dependency>
    <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-hdfs</artifactId><version>3.5.0</version></dependency>
  </dependencies>
</project>
XML
mvn -B -ntp -q -f "$work/pom.xml" org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies \
    -DincludeScope=runtime -DoutputDirectory="$work/lib"
cat > "$work/Names.java" <<'JAVA'
import org.apache.hadoop.hdfs.HdfsConfiguration;
import org.apache.hadoop.hdfs.server.namenode.NameNode;

public class Names {
    public static void main(String[] directory) throws Exception {
        HdfsConfiguration settings = new HdfsConfiguration();
        settings.set("fs.defaultFS", "hdfs://127.0.0.1:0");
        settings.set("dfs.namenode.http-address", "127.0.0.1:0");
        settings.set("dfs.namenode.name.dir", directory[0]);
        NameNode.format(settings);
        String outcome;
        try {
            NameNode names = new NameNode(settings);
            outcome = names.getState();
            names.stop();
        } catch (java.io.FileNotFoundException missing) {
            outcome = missing.toString();
        }
        System.out.println("seen: " + outcome);
        Runtime.getRuntime().halt(0);
    }
}
JAVA
start() {
    "$java" -cp "$1$work/lib/*" "$work/Names.java" "file://$work/$2" 2>/dev/null | grep '^seen: '
}
without=$(start "" one)
mkdir -p "$work/pages/webapps/hdfs"
with=$(start "$work/pages:" two)
echo "without the directory, $without; with it, $with"
[ "$without" = "seen: java.io.FileNotFoundException: webapps/hdfs not found in CLASSPATH" ] && [ "$with" = "seen: active" ]
