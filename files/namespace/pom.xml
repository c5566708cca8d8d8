<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.kelpfs</groupId>
    <artifactId>kelp</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>kelp-namespace</artifactId>
  <name>Kelp: namespace</name>

  <dependencies>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-core</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-wire</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-disk</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-client</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-entry</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-chunks</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filer-store</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java-util</artifactId></dependency>
    <!-- Provides Snappy for decompressing LevelDB tables. -->
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-compression</artifactId></dependency>
    <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-store-redis</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-store-cassandra</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-store-sql</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-store-etcd</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The in-memory store and stepped threads are used by the tests of dependent modules. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions><execution><goals><goal>test-jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
