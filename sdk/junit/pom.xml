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
  <artifactId>kelp-junit</artifactId>
  <name>Kelp: junit</name>
  <description>A real S3 endpoint and filer for tests with JUnit 5 and 6</description>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <kelp.module>dev.kelpfs.junit</kelp.module>
    <kelp.undocumented>false</kelp.undocumented>
  </properties>

  <dependencies>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-embedded</artifactId></dependency>
    <!-- Provided by the user; the Amazon and Kelp clients only if their tests need them. -->
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-client</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-nio</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
