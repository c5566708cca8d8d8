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
  <artifactId>kelp-s3</artifactId>
  <name>Kelp: s3</name>

  <dependencies>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-core</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-flags</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-wire</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-disk</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-http</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-content</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-rpc</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-serving</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-client</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-chunks</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filer-client</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-entry</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-fs</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filesystem</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-identity</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-tables</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-repair</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filer</artifactId><scope>test</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><scope>test</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>iam</artifactId><scope>test</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId><scope>test</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
