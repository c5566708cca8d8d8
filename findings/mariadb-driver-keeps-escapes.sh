#!/bin/sh
# org.mariadb.jdbc:mariadb-java-client 3.5.6 does not URL-decode JDBC URL options; the PostgreSQL driver (42.7.14) does. A path that is
# URL-encoded, as PostgreSQL requires if it may contain & or %, is therefore not found by MariaDB: "Failed load keyStore". Options passed as
# properties behave the same in both.
#
# Seen: MariaDB %2Ftmp%2Fca.crt, with a property /tmp/ca.crt; PostgreSQL /tmp/ca.crt.
# Needs Maven and a JDK of at least 11. Exits with 1 if the behaviour differs.
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
for driver in org.mariadb.jdbc:mariadb-java-client:3.5.6 org.postgresql:postgresql:42.7.14; do
    mvn -B -ntp -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy -Dartifact="$driver" -DoutputDirectory="$work/lib"
done
cat > "$work/Options.java" <<'JAVA'
import java.util.Properties;

public class Options {
    public static void main(String[] none) throws Exception {
        String escaped = "%2Ftmp%2Fca.crt";
        Properties beside = new Properties();
        beside.setProperty("serverSslCert", "/tmp/ca.crt");
        System.out.println("MariaDB " + org.mariadb.jdbc.Configuration.parse("jdbc:mariadb://h/d?serverSslCert=" + escaped).serverSslCert()
                + ", with a property " + org.mariadb.jdbc.Configuration.parse("jdbc:mariadb://h/d", beside).serverSslCert()
                + "; PostgreSQL " + org.postgresql.Driver.parseURL("jdbc:postgresql://h/d?sslrootcert=" + escaped, null)
                        .getProperty("sslrootcert"));
    }
}
JAVA
seen=$(java -cp "$work/lib/*" "$work/Options.java")
echo "$seen"
[ "$seen" = "MariaDB %2Ftmp%2Fca.crt, with a property /tmp/ca.crt; PostgreSQL /tmp/ca.crt" ]
