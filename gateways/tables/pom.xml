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
  <artifactId>kelp-tables</artifactId>
  <name>Kelp: tables</name>
  <description>Table buckets as entries in the filer</description>

  <dependencies>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-core</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-wire</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-entry</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filer-client</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-fs</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filesystem</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-identity</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
  </dependencies>
</project>
