#!/bin/sh
# org.rocksdb:rocksdbjni 11.8.1 (Linux): every start extracts the 17 MB native library into java.io.tmpdir under a new name, and only a
# clean JVM shutdown removes it. A service that is repeatedly killed and restarted fills the temporary directory.
# NativeLibraryLoader.getInstance().loadLibrary(directory), called before RocksDB.loadLibrary(), uses one file in that directory instead.
#
# Seen: 3 killed processes leave 3 files; with the call above, one file in the directory and none in the temporary one.
# Needs Maven and a JDK of at least 11. Exits with 1 if the behaviour differs.
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mvn -B -ntp -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy \
    -Dartifact=org.rocksdb:rocksdbjni:11.8.1 -DoutputDirectory="$work/lib"
cat > "$work/Killed.java" <<'JAVA'
public class Killed {
    public static void main(String[] directory) throws Exception {
        if (directory.length > 0) org.rocksdb.NativeLibraryLoader.getInstance().loadLibrary(directory[0]);
        org.rocksdb.RocksDB.loadLibrary();
        Runtime.getRuntime().halt(137);
    }
}
JAVA
run() {
    java -Djava.io.tmpdir="$work/tmp" -cp "$work/lib/rocksdbjni-11.8.1.jar" "$work/Killed.java" "$@" 2>/dev/null || true
}
count() {
    find "$1" -name 'librocksdbjni*' | wc -l
}
mkdir "$work/tmp" "$work/own"
run; run; run
left=$(count "$work/tmp")
rm -f "$work"/tmp/librocksdbjni*
run "$work/own"; run "$work/own"
echo "left by 3 killed processes: $left; with a directory of their own: $(count "$work/own") there, $(count "$work/tmp") in the temporary one"
[ "$left" -eq 3 ] && [ "$(count "$work/own")" -eq 1 ] && [ "$(count "$work/tmp")" -eq 0 ]
