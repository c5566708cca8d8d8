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
  <artifactId>kelp-architecture-tests</artifactId>
  <name>Kelp: architecture-tests</name>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-cli</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-cluster</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-embedded</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-junit</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-nio</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-store-redis</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-store-cassandra</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-store-sql</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-store-etcd</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-sync-kafka</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-sync-brokers</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-remote-clouds</artifactId></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- This module has only tests, and javac warns about the missing classes directory. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <arg>-Xlint:-path</arg>
          </compilerArgs>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
