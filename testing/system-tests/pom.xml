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
  <artifactId>kelp-system-tests</artifactId>
  <name>Kelp: system-tests</name>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- Tests with this tag run only on request: testing/suite heavy -->
    <system.excluded>heavy</system.excluded>
  </properties>

  <dependencies>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filer-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-store-sql</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-store-cassandra</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-nio</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-hadoop</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <!-- Not on the class path; the tests start its distribution, so it must be built first. -->
    <dependency>
      <groupId>dev.kelpfs</groupId>
      <artifactId>kelp-cli</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.sshd</groupId><artifactId>sshd-sftp</artifactId><scope>test</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.httpcomponents.client5</groupId><artifactId>httpclient5</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-client-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-client-runtime</artifactId><scope>test</scope></dependency>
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
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <excludedGroups>${system.excluded}</excludedGroups>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
