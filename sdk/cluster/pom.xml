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
  <artifactId>kelp-cluster</artifactId>
  <name>Kelp: cluster</name>

  <dependencies>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-core</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-wire</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-disk</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-http</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-rpc</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-serving</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-master</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-volume</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filesystem</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filer</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-identity</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-s3</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-classes-epoll</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-common</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><scope>runtime</scope></dependency>
  </dependencies>
</project>
