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
  <artifactId>kelp-migrate</artifactId>
  <name>Kelp: migration from other S3 stores</name>

  <dependencies>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-core</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-admin</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>http-auth-aws</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-testkit</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
