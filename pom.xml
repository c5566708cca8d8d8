<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.kelpfs</groupId>
  <artifactId>kelp</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Kelp</name>
  <description>A distributed object store and file system on the JVM</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <!-- In dependency order. ModuleDependenciesTest checks which modules each one may use. -->
  <modules>
    <module>base/core</module>
    <module>base/wire</module>
    <module>files/filer-store</module>
    <module>testing/testkit</module>
    <module>base/flags</module>
    <module>base/disk</module>
    <module>blob/storage</module>
    <module>base/http</module>
    <module>base/content</module>
    <module>base/image</module>
    <module>base/rpc</module>
    <module>base/serving</module>
    <module>base/remote</module>
    <module>blob/client</module>
    <module>files/entry</module>
    <module>files/chunks</module>
    <module>files/filer-client</module>
    <module>files/fs</module>
    <module>files/nio</module>
    <module>files/remote-clouds</module>
    <module>files/store-redis</module>
    <module>files/store-cassandra</module>
    <module>files/store-sql</module>
    <module>files/store-etcd</module>
    <module>blob/repair</module>
    <module>blob/consensus</module>
    <module>blob/master</module>
    <module>blob/volume</module>
    <module>files/namespace</module>
    <module>files/filesystem</module>
    <module>files/filer</module>
    <module>gateways/identity</module>
    <module>gateways/tables</module>
    <module>gateways/s3</module>
    <module>gateways/iceberg</module>
    <module>gateways/compaction</module>
    <module>gateways/mount</module>
    <module>gateways/webdav</module>
    <module>gateways/sftp</module>
    <module>gateways/sync</module>
    <module>gateways/sync-kafka</module>
    <module>gateways/sync-brokers</module>
    <module>gateways/hadoop</module>
    <module>tools/admin</module>
    <module>tools/shell</module>
    <module>tools/console</module>
    <module>tools/migrate</module>
    <module>tools/csi</module>
    <module>tools/cli</module>
    <module>sdk/cluster</module>
    <module>sdk/embedded</module>
    <module>sdk/junit</module>
    <module>sdk/clients</module>
    <module>testing/architecture-tests</module>
    <module>testing/system-tests</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-01T00:00:00Z</project.build.outputTimestamp>
    <!-- Libraries that applications embed override this with 17. -->
    <maven.compiler.release>25</maven.compiler.release>
    <!-- Published libraries override these to get a module name and, with -Ppublish, source and Javadoc jars. -->
    <kelp.module>dev.kelpfs</kelp.module>
    <kelp.undocumented>true</kelp.undocumented>
    <!-- Required by every JVM that runs Kelp: tests, benchmarks and the launcher. -->
    <kelp.jvmFlags>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</kelp.jvmFlags>
    <kelp.testJvmFlags>${kelp.jvmFlags} -XX:+UseSerialGC -Xmx1g</kelp.testJvmFlags>
    <!-- Integration tests often wait for elections and timeouts, so two classes run at a time. -->
    <kelp.integrationForks>2</kelp.integrationForks>
    <!-- Set by the coverage profile. -->
    <kelp.coverageAgent/>
    <!-- -DskipUnitTests runs the integration tests alone; -DskipTests skips both tiers. -->
    <skipTests>false</skipTests>
    <skipUnitTests>${skipTests}</skipUnitTests>

    <!-- The JDK 25 launcher. The another-java profile overrides this. -->
    <kelp.java>${java.home}/bin/java</kelp.java>

    <netty.version>4.2.18.Final</netty.version>
    <grpc.version>1.85.1</grpc.version>
    <!-- No generator binaries are published for 1.85.x. Stubs from the older generator work with the newer runtime. -->
    <grpc.generator.version>1.80.0</grpc.generator.version>
    <gson.version>2.14.0</gson.version>
    <protobuf.version>4.36.2</protobuf.version>
    <jackson.version>3.2.0</jackson.version>
    <twelvemonkeys.version>3.14.0</twelvemonkeys.version>
    <errorprone.version>2.53.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <jspecify.version>1.0.0</jspecify.version>
    <prometheus.version>1.10.0</prometheus.version>
    <ratis.version>3.3.0</ratis.version>
    <rocksdb.version>11.8.1</rocksdb.version>
    <!-- Drivers for the filer's metadata stores. -->
    <jedis.version>7.0.0</jedis.version>
    <cassandra-driver.version>4.19.4</cassandra-driver.version>
    <hikari.version>7.1.0</hikari.version>
    <postgresql.version>42.7.14</postgresql.version>
    <mariadb-client.version>3.5.6</mariadb-client.version>
    <sqlite.version>3.54.1.0</sqlite.version>
    <httpclient5.version>5.5</httpclient5.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.6</logback.version>
    <caffeine.version>3.3.1</caffeine.version>
    <unboundid.version>7.0.3</unboundid.version>
    <jose.version>10.6</jose.version>
    <tomlj.version>2.2.0</tomlj.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <jline.version>4.5.0</jline.version>
    <jte.version>3.2.1</jte.version>
    <uplot.version>1.6.30</uplot.version>
    <sshd.version>2.20.1</sshd.version>
    <aws.version>2.57.8</aws.version>
    <iceberg.version>1.12.0</iceberg.version>
    <iceberg.httpclient5.version>5.6.4</iceberg.httpclient5.version>
    <parquet.version>1.17.1</parquet.version>
    <!-- The version in the drivers, where it comes with Kafka's client. -->
    <zstd-jni.version>1.5.7-17</zstd-jni.version>
    <immutables.version>2.10.1</immutables.version>
    <jackson2.version>2.20.1</jackson2.version>
    <kafka.version>4.4.0</kafka.version>
    <nats.version>2.26.4</nats.version>
    <amqp.version>5.38.0</amqp.version>
    <azure-blob.version>12.35.0</azure-blob.version>
    <azure-http.version>1.1.4</azure-http.version>
    <azure-identity.version>1.18.4</azure-identity.version>
    <google-storage.version>v1-rev20260524-2.0.0</google-storage.version>
    <google-client.version>2.9.2</google-client.version>
    <google-auth.version>1.57.0</google-auth.version>
    <!-- Provided at run time by the application that uses the Hadoop file system. -->
    <hadoop.version>3.5.0</hadoop.version>
    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <lucene.version>10.3.1</lucene.version>
    <awaitility.version>4.3.0</awaitility.version>
    <archunit.version>1.5.0</archunit.version>
    <plexus-compiler.version>2.13.0</plexus-compiler.version>
    <ecj.version>3.32.0</ecj.version>
    <jacoco.version>0.8.16</jacoco.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jmh.version>1.37</jmh.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-bom</artifactId><version>${grpc.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>${gson.version}</version></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-bom</artifactId><version>${protobuf.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>tools.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.apache.sshd</groupId><artifactId>sshd-core</artifactId><version>${sshd.version}</version></dependency>
      <dependency><groupId>org.apache.sshd</groupId><artifactId>sshd-sftp</artifactId><version>${sshd.version}</version></dependency>
      <dependency><groupId>org.apache.sshd</groupId><artifactId>sshd-scp</artifactId><version>${sshd.version}</version></dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><version>${aws.version}</version></dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>iam</artifactId><version>${aws.version}</version></dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId><version>${aws.version}</version></dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>http-auth-aws</artifactId><version>${aws.version}</version></dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId><version>${aws.version}</version></dependency>
      <dependency><groupId>com.azure</groupId><artifactId>azure-storage-blob</artifactId><version>${azure-blob.version}</version></dependency>
      <dependency><groupId>com.azure</groupId><artifactId>azure-core-http-jdk-httpclient</artifactId><version>${azure-http.version}</version></dependency>
      <dependency><groupId>com.azure</groupId><artifactId>azure-identity</artifactId><version>${azure-identity.version}</version></dependency>
      <dependency><groupId>com.google.apis</groupId><artifactId>google-api-services-storage</artifactId><version>${google-storage.version}</version></dependency>
      <dependency><groupId>com.google.api-client</groupId><artifactId>google-api-client</artifactId><version>${google-client.version}</version></dependency>
      <dependency><groupId>com.google.auth</groupId><artifactId>google-auth-library-oauth2-http</artifactId><version>${google-auth.version}</version></dependency>
      <dependency>
        <groupId>org.apache.iceberg</groupId>
        <artifactId>iceberg-core</artifactId>
        <version>${iceberg.version}</version>
        <exclusions>
          <!-- Only needed by Iceberg's REST client, for Puffin files, and for Avro files with bzip2. -->
          <exclusion><groupId>org.apache.httpcomponents.client5</groupId><artifactId>httpclient5</artifactId></exclusion>
          <exclusion><groupId>io.airlift</groupId><artifactId>aircompressor</artifactId></exclusion>
          <exclusion><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.apache.iceberg</groupId><artifactId>iceberg-core</artifactId><version>${iceberg.version}</version><classifier>tests</classifier><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>org.apache.iceberg</groupId><artifactId>iceberg-api</artifactId><version>${iceberg.version}</version><classifier>tests</classifier><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
      <!-- Without what iceberg-core brings, and without ORC. -->
      <dependency><groupId>org.apache.iceberg</groupId><artifactId>iceberg-data</artifactId><version>${iceberg.version}</version><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>org.apache.iceberg</groupId><artifactId>iceberg-parquet</artifactId><version>${iceberg.version}</version><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>org.apache.parquet</groupId><artifactId>parquet-avro</artifactId><version>${parquet.version}</version><exclusions><exclusion><groupId>org.apache.avro</groupId><artifactId>avro</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>org.immutables</groupId><artifactId>value-annotations</artifactId><version>${immutables.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version></dependency>
      <dependency>
        <groupId>io.nats</groupId>
        <artifactId>jnats</artifactId>
        <version>${nats.version}</version>
        <!-- 6 MB, only needed for NKey authentication, which Kelp does not support. -->
        <exclusions><exclusion><groupId>org.bouncycastle</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency>
        <groupId>com.rabbitmq</groupId>
        <artifactId>amqp-client</artifactId>
        <version>${amqp.version}</version>
        <!-- Only needed for the optional Netty transport. -->
        <exclusions><exclusion><groupId>io.netty</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-client-api</artifactId><version>${hadoop.version}</version></dependency>
      <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-client-runtime</artifactId><version>${hadoop.version}</version></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>${errorprone.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>org.apache.httpcomponents.client5</groupId><artifactId>httpclient5</artifactId><version>${httpclient5.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>${rocksdb.version}</version></dependency>
      <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><version>${hikari.version}</version></dependency>
      <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>${postgresql.version}</version></dependency>
      <dependency><groupId>org.mariadb.jdbc</groupId><artifactId>mariadb-java-client</artifactId><version>${mariadb-client.version}</version></dependency>
      <dependency><groupId>org.xerial</groupId><artifactId>sqlite-jdbc</artifactId><version>${sqlite.version}</version></dependency>
      <dependency><groupId>redis.clients</groupId><artifactId>jedis</artifactId><version>${jedis.version}</version></dependency>
      <dependency><groupId>org.apache.cassandra</groupId><artifactId>java-driver-core</artifactId><version>${cassandra-driver.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>com.unboundid</groupId><artifactId>unboundid-ldapsdk</artifactId><version>${unboundid.version}</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><version>${jose.version}</version></dependency>
      <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><version>${caffeine.version}</version></dependency>
      <dependency><groupId>com.twelvemonkeys.imageio</groupId><artifactId>imageio-core</artifactId><version>${twelvemonkeys.version}</version></dependency>
      <dependency><groupId>com.twelvemonkeys.imageio</groupId><artifactId>imageio-metadata</artifactId><version>${twelvemonkeys.version}</version></dependency>
      <dependency><groupId>com.twelvemonkeys.imageio</groupId><artifactId>imageio-jpeg</artifactId><version>${twelvemonkeys.version}</version></dependency>
      <dependency><groupId>com.twelvemonkeys.imageio</groupId><artifactId>imageio-webp</artifactId><version>${twelvemonkeys.version}</version></dependency>
      <dependency><groupId>com.twelvemonkeys.common</groupId><artifactId>common-image</artifactId><version>${twelvemonkeys.version}</version></dependency>
      <dependency><groupId>org.tomlj</groupId><artifactId>tomlj</artifactId><version>${tomlj.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>${commons-compress.version}</version></dependency>
      <dependency><groupId>gg.jte</groupId><artifactId>jte-runtime</artifactId><version>${jte.version}</version></dependency>
      <dependency><groupId>gg.jte</groupId><artifactId>jte-models</artifactId><version>${jte.version}</version></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId><version>${uplot.version}</version></dependency>
      <dependency><groupId>org.jline</groupId><artifactId>jline-reader</artifactId><version>${jline.version}</version></dependency>
      <dependency><groupId>org.jline</groupId><artifactId>jline-terminal-ffm</artifactId><version>${jline.version}</version></dependency>
      <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-core</artifactId><version>${lucene.version}</version></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></dependency>

      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-wire</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-testkit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-flags</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-disk</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-storage</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-repair</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-http</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-content</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-image</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-rpc</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-serving</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-entry</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-chunks</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filer-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-fs</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-remote</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-remote-clouds</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-consensus</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-master</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-volume</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filer-store</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-store-redis</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-store-cassandra</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-store-sql</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-store-etcd</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-namespace</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filesystem</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filer</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-identity</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-tables</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-s3</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-iceberg</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-mount</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-csi</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-webdav</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-sftp</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-sync</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-sync-kafka</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-sync-brokers</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-admin</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-shell</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-console</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-migrate</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-cluster</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-embedded</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-junit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-nio</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-clients</artifactId><version>${project.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.3.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.1.4</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.1.4</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-site-plugin</artifactId><version>3.21.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.8.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId><version>3.6.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId><version>3.6.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId><version>3.11.2</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.4.2</version>
          <configuration>
            <archive><manifestEntries><Automatic-Module-Name>${kelp.module}</Automatic-Module-Name></manifestEntries></archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.14.0</version>
          <configuration>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <arg>-Xlint:all</arg>
              <arg>-Werror</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.5.4</version>
          <configuration>
            <skipTests>${skipUnitTests}</skipTests>
            <argLine>${kelp.testJvmFlags} @{kelp.coverageAgent}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <redirectTestOutputToFile>true</redirectTestOutputToFile>
            <!-- Tests use non-ASCII file names and compare the output of child processes. -->
            <environmentVariables><LC_ALL>C.UTF-8</LC_ALL></environmentVariables>
            <excludedEnvironmentVariables>
              <excludedEnvironmentVariable>JAVA_TOOL_OPTIONS</excludedEnvironmentVariable>
              <excludedEnvironmentVariable>JDK_JAVA_OPTIONS</excludedEnvironmentVariable>
              <excludedEnvironmentVariable>_JAVA_OPTIONS</excludedEnvironmentVariable>
            </excludedEnvironmentVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.5.4</version>
          <configuration>
            <forkCount>${kelp.integrationForks}</forkCount>
            <classesDirectory>${project.build.outputDirectory}</classesDirectory>
            <!-- Train the JVM's startup cache once; hundreds of server processes then start as fast as they do for users. -->
            <systemPropertyVariables><kelp.aot>true</kelp.aot></systemPropertyVariables>
            <argLine>${kelp.testJvmFlags} @{kelp.coverageAgent}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <redirectTestOutputToFile>true</redirectTestOutputToFile>
            <!-- Tests use non-ASCII file names and compare the output of child processes. -->
            <environmentVariables><LC_ALL>C.UTF-8</LC_ALL></environmentVariables>
            <excludedEnvironmentVariables>
              <excludedEnvironmentVariable>JAVA_TOOL_OPTIONS</excludedEnvironmentVariable>
              <excludedEnvironmentVariable>JDK_JAVA_OPTIONS</excludedEnvironmentVariable>
              <excludedEnvironmentVariable>_JAVA_OPTIONS</excludedEnvironmentVariable>
            </excludedEnvironmentVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>3.10.3</version>
        </plugin>
        <plugin>
          <!-- mvn -N spotless:apply formats the sources. The formatter uses the parser of Maven's JVM, which must be JDK 25. -->
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.11.0</version>
          <!-- Runs once, at the root, so that it also covers the example projects outside the reactor. -->
          <inherited>false</inherited>
          <configuration>
            <java>
              <includes><include>**/src/**/*.java</include></includes>
              <excludes><exclude>**/target/**</exclude></excludes>
              <palantirJavaFormat><version>2.103.0</version></palantirJavaFormat>
            </java>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>

  <profiles>
    <profile>
      <!-- Active in every build except the launcher's, which must not spend time on extra plugins. -->
      <id>enforce</id>
      <activation><property><name>maven.test.skip</name><value>!true</value></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>build-environment</id>
                <inherited>false</inherited>
                <goals><goal>enforce</goal></goals>
                <configuration>
                  <rules>
                    <requireMavenVersion><version>3.8.7</version></requireMavenVersion>
                    <requireJavaVersion><version>17</version></requireJavaVersion>
                    <reactorModuleConvergence/>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Maven runs on another Java version: find a JDK 25 on this machine and fork its tools.
           select-jdk-toolchain is not marked thread-safe. It only shares a discovery cache, which the root project fills
           before any module starts, so .mvn/jvm.config silences the warning that Maven would print for every module. -->
      <id>another-java</id>
      <activation><jdk>!25</jdk></activation>
      <properties>
        <kelp.java>java</kelp.java>
        <!-- To distribute test classes over several forks, Failsafe loads them in Maven's JVM, which an older Java cannot do. -->
        <kelp.integrationForks>1</kelp.integrationForks>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <!-- The build starts about a hundred short-lived compilers, so tune them for startup time. -->
                <compilerArgs combine.children="append">
                  <arg>-J-XX:TieredStopAtLevel=1</arg>
                  <arg>-J-XX:+UseSerialGC</arg>
                  <arg>-J-Xmn256m</arg>
                </compilerArgs>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-toolchains-plugin</artifactId>
            <version>3.2.0</version>
            <executions>
              <execution>
                <goals><goal>select-jdk-toolchain</goal></goals>
                <configuration><version>[25,26)</version></configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Adds the integration tier: the *IT classes, which start servers or processes. -->
      <id>integration</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <goals><goal>integration-test</goal><goal>verify</goal></goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Adds the benchmarks and their tests. ./bench builds with this profile. -->
      <id>benchmarks</id>
      <modules><module>testing/benchmarks</module></modules>
    </profile>
    <profile>
      <!-- Records coverage in each module's target/jacoco.exec; testing/coverage turns that into a report. -->
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>${jacoco.version}</version>
            <executions>
              <execution>
                <goals><goal>prepare-agent</goal></goals>
                <configuration>
                  <propertyName>kelp.coverageAgent</propertyName>
                  <includes><include>dev.kelpfs.*</include></includes>
                  <excludes><exclude>dev.kelpfs.wire.*</exclude></excludes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn -Plint compile: checks the formatting, the dependencies, and the main sources with Error Prone and NullAway. -->
      <id>lint</id>
      <!-- The benchmarks are outside the default build; compiling them here keeps them from breaking unnoticed. -->
      <modules><module>testing/benchmarks</module></modules>
      <properties>
        <!-- Disabled checks:
             AddressSelection          servers bind to one address, the one that they were given
             ArrayRecordComponent      records carry byte arrays on the data path and are not compared
             EnumOrdinal               enums index arrays on hot paths and mirror fixed bit layouts
             FutureReturnValueIgnored  fires on every Netty write and close
             ReferenceEquality         identity comparisons detect concurrent replacement of immutable snapshots
             StringSplitter            its fix requires Guava
             ThreadPriorityCheck       fires on Thread.yield in bounded spin loops -->
        <kelp.errorprone>-Xplugin:ErrorProne -XepExcludedPaths:.*/target/.* -XepOpt:NullAway:OnlyNullMarked=true -Xep:AddressSelection:OFF -Xep:ArrayRecordComponent:OFF -Xep:EnumOrdinal:OFF -Xep:FutureReturnValueIgnored:OFF -Xep:ReferenceEquality:OFF -Xep:StringSplitter:OFF -Xep:ThreadPriorityCheck:OFF</kelp.errorprone>
      </properties>
      <build>
        <!-- Separate from the normal build, whose up-to-date classes would make the compiler skip the analysis. -->
        <directory>${project.basedir}/target/lint</directory>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <compilerArgs combine.children="append">
                  <arg>-Xdoclint:all,-missing</arg>
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <arg>${kelp.errorprone}</arg>
                </compilerArgs>
                <annotationProcessorPaths>
                  <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                  <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
                </annotationProcessorPaths>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>lint</id>
                <goals><goal>enforce</goal></goals>
                <configuration>
                  <rules>
                    <requireJavaVersion>
                      <version>[25,26)</version>
                      <message>The formatter and Error Prone run inside Maven's JVM. Set JAVA_HOME to a JDK 25, or run .ci/run lint.</message>
                    </requireJavaVersion>
                    <banDuplicatePomDependencyVersions/>
                    <banDynamicVersions><allowSnapshots>true</allowSnapshots></banDynamicVersions>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <inherited>false</inherited>
            <executions>
              <execution>
                <phase>validate</phase>
                <goals><goal>check</goal></goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Adds source and Javadoc jars to the published libraries. -->
      <id>publish</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.3.1</version>
            <executions>
              <execution>
                <goals><goal>jar-no-fork</goal></goals>
                <configuration><skipSource>${kelp.undocumented}</skipSource></configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <executions>
              <execution>
                <goals><goal>jar</goal></goals>
                <configuration>
                  <skip>${kelp.undocumented}</skip>
                  <!-- Some server dependencies cannot be loaded as modules. -->
                  <legacyMode>true</legacyMode>
                  <doclint>none</doclint>
                  <quiet>true</quiet>
                  <notimestamp>true</notimestamp>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
