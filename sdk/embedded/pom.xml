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
  <artifactId>kelp-embedded</artifactId>
  <name>Kelp: embedded</name>
  <description>An embedded Kelp server for tests, with no dependencies</description>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <kelp.module>dev.kelpfs.embedded</kelp.module>
    <kelp.undocumented>false</kelp.undocumented>
  </properties>

  <dependencies>
    <!-- Bundled in this module's jar and loaded by an isolated class loader, so nothing leaks onto the user's class path. -->
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-cluster</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Replaces the jar by one that also has the servers. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>servers</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${kelp.java}</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-XX:+UseSerialGC</argument>
                <argument>-cp</argument>
                <classpath/>
                <argument>${project.basedir}/src/packaging/EmbeddedJar.java</argument>
                <argument>${project.build.directory}/${project.build.finalName}.jar</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
