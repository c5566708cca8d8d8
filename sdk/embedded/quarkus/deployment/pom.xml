<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.kelpfs</groupId>
    <artifactId>kelp-quarkus-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>kelp-quarkus-deployment</artifactId>
  <name>Kelp: kelp-quarkus-deployment</name>

  <dependencies>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-quarkus</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-embedded</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-core-deployment</artifactId></dependency>
  </dependencies>
</project>
