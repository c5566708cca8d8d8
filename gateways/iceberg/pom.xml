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
  <artifactId>kelp-iceberg</artifactId>
  <name>Kelp: iceberg</name>
  <description>The Iceberg REST catalog, the S3 Tables API and table maintenance</description>

  <dependencies>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-core</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-wire</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-http</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-entry</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-fs</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-chunks</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filesystem</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-identity</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-tables</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-s3</artifactId></dependency>
    <dependency><groupId>org.apache.iceberg</groupId><artifactId>iceberg-core</artifactId></dependency>
    <!-- Iceberg's classes have these annotations, and the compiler warns if it cannot find them. -->
    <dependency><groupId>org.immutables</groupId><artifactId>value-annotations</artifactId><scope>provided</scope></dependency>
    <!-- Iceberg and several other drivers share Jackson 2, so test with the version that they get. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${jackson2.version}</version></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson2.version}</version></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filer</artifactId><scope>test</scope></dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- Iceberg's test kit and clients, which a build without tests must not fetch. -->
      <id>tests</id>
      <activation><property><name>maven.test.skip</name><value>!true</value></property></activation>
      <dependencies>
        <dependency><groupId>org.apache.iceberg</groupId><artifactId>iceberg-core</artifactId><classifier>tests</classifier><scope>test</scope></dependency>
        <dependency><groupId>org.apache.iceberg</groupId><artifactId>iceberg-api</artifactId><classifier>tests</classifier><scope>test</scope></dependency>
        <!-- For Iceberg's client, which needs a newer version than the other tests use. -->
        <dependency><groupId>org.apache.httpcomponents.client5</groupId><artifactId>httpclient5</artifactId><version>${iceberg.httpclient5.version}</version><scope>test</scope></dependency>
        <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
        <dependency><groupId>software.amazon.awssdk</groupId><artifactId>annotations</artifactId><version>${aws.version}</version><scope>test</scope></dependency>
        <dependency><groupId>software.amazon.awssdk</groupId><artifactId>http-auth-aws</artifactId><version>${aws.version}</version><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>

  <build>
    <plugins>
      <plugin>
        <!-- The test cluster is also used by the compaction plug-in. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions><execution><goals><goal>test-jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
