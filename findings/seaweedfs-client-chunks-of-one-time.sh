#!/bin/sh
# com.seaweedfs:seaweedfs-client 3.71 (the Java client behind SeaweedFS's Hadoop file system): if two chunks overlap and have the same
# modification time, both are read incorrectly. The start of the first chunk is lost and reads as zeros, and after the overlap the reader
# fetches bytes past the end of the first chunk. If the times differ by 1 ns, the later chunk wins as usual. Writers must give overlapping
# chunks distinct timestamps, even on machines with a coarse clock.
#
# Seen, for a = bytes 0 to 4 and b = bytes 2 to 6: same time "2-4 b+0, 4-6 a+4"; b later "0-2 a+0, 2-6 b+0".
# Needs Maven and a JDK of at least 11. Exits with 1 if the behaviour differs.
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cat > "$work/pom.xml" <<'XML'
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion><groupId>a</groupId><artifactId>a</artifactId><version>1</version>
  <dependencies><dependency>
    <groupId>com.seaweedfs</groupId><artifactId>seaweedfs-client</artifactId><version>3.71</version>
  </dependency></dependencies>
</project>
XML
mvn -B -ntp -q -f "$work/pom.xml" org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies -DoutputDirectory="$work/lib"
cat > "$work/Visible.java" <<'JAVA'
import java.util.List;
import java.util.stream.Collectors;
import seaweedfs.client.FilerProto.FileChunk;
import seaweedfs.client.ReadChunks;

public class Visible {
    static FileChunk chunk(String id, int offset, long time) {
        return FileChunk.newBuilder().setFileId(id).setOffset(offset).setSize(4).setModifiedTsNs(time).build();
    }

    /** Ranges of the file, each with the chunk it comes from and the place in that chunk. */
    static String ranges(FileChunk... chunks) throws Exception {
        return ReadChunks.readResolvedChunks(List.of(chunks)).stream()
                .map(range -> range.start + "-" + range.stop + " " + range.fileId + "+" + range.chunkOffset)
                .collect(Collectors.joining(", "));
    }

    public static void main(String[] none) throws Exception {
        System.out.println("same time \"" + ranges(chunk("a", 0, 5), chunk("b", 2, 5)) + "\"; b later \""
                + ranges(chunk("a", 0, 5), chunk("b", 2, 6)) + "\"");
    }
}
JAVA
seen=$(java -cp "$work/lib/*" "$work/Visible.java" 2>/dev/null)
echo "$seen"
[ "$seen" = 'same time "2-4 b+0, 4-6 a+4"; b later "0-2 a+0, 2-6 b+0"' ]
