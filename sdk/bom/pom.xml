<?xml version="1.0" encoding="UTF-8"?>
<!-- BOM for Kelp's libraries. It has no parent, because applications would inherit our dependency versions, so it is published separately:
     mvn -f sdk/bom/pom.xml deploy -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.kelpfs</groupId>
  <artifactId>kelp-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Kelp: bom</name>
  <description>Bill of materials for the Kelp libraries</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filer-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-fs</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-nio</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-clients</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-embedded</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-junit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-hadoop</artifactId><version>${project.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.1.4</version></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.1.4</version></plugin>
    </plugins>
  </build>
</project>
