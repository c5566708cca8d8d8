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
  <artifactId>kelp-remote-clouds</artifactId>
  <name>Kelp: remote-clouds</name>
  <description>Remote storage backends for Amazon, Azure, Google and others</description>

  <dependencies>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-wire</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-remote</artifactId></dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>s3</artifactId>
      <exclusions>
        <!-- Two unused HTTP clients, 10 MB with their dependencies. -->
        <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
        <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId></dependency>
    <dependency>
      <groupId>com.azure</groupId>
      <artifactId>azure-storage-blob</artifactId>
      <exclusions>
        <!-- The client of the JDK is used. -->
        <exclusion><groupId>com.azure</groupId><artifactId>azure-core-http-netty</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-core-http-jdk-httpclient</artifactId></dependency>
    <dependency>
      <groupId>com.azure</groupId><artifactId>azure-identity</artifactId>
      <exclusions>
        <exclusion><groupId>com.azure</groupId><artifactId>azure-core-http-netty</artifactId></exclusion>
        <!-- Native code for the key stores of desktops, which a managed identity does not use. -->
        <exclusion><groupId>net.java.dev.jna</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- First, so that the others use its newer HTTP client. -->
    <dependency><groupId>com.google.auth</groupId><artifactId>google-auth-library-oauth2-http</artifactId></dependency>
    <dependency><groupId>com.google.api-client</groupId><artifactId>google-api-client</artifactId></dependency>
    <dependency><groupId>com.google.apis</groupId><artifactId>google-api-services-storage</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-testkit</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
