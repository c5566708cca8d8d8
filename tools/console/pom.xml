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
  <artifactId>kelp-console</artifactId>
  <name>Kelp: console</name>

  <dependencies>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-core</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-flags</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-wire</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-disk</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-http</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-rpc</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-serving</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-chunks</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-entry</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-fs</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filer-client</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filesystem</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-identity</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-s3</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-tables</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-admin</artifactId></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-repair</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-shell</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-sync</artifactId></dependency>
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
    <dependency><groupId>gg.jte</groupId><artifactId>jte-runtime</artifactId></dependency>
    <dependency>
      <groupId>gg.jte</groupId>
      <artifactId>jte-models</artifactId>
      <exclusions>
        <!-- The template compiler, which only the build needs. -->
        <exclusion><groupId>gg.jte</groupId><artifactId>jte</artifactId></exclusion>
        <exclusion><groupId>gg.jte</groupId><artifactId>jte-extension-api</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- Draws the charts in the browser; only its files are used. -->
    <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filer</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Generates Java from src/main/jte, and the interface Templates with one typed method per template. -->
      <plugin>
        <groupId>gg.jte</groupId>
        <artifactId>jte-maven-plugin</artifactId>
        <version>${jte.version}</version>
        <configuration>
          <sourceDirectory>${project.basedir}/src/main/jte</sourceDirectory>
          <contentType>Html</contentType>
          <trimControlStructures>true</trimControlStructures>
          <extensions>
            <extension><className>gg.jte.models.generator.ModelExtension</className></extension>
          </extensions>
        </configuration>
        <executions>
          <execution><phase>generate-sources</phase><goals><goal>generate</goal></goals></execution>
        </executions>
        <dependencies>
          <dependency><groupId>gg.jte</groupId><artifactId>jte-models</artifactId><version>${jte.version}</version></dependency>
        </dependencies>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>reproducible-templates</id>
            <phase>process-sources</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${kelp.java}</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-XX:+UseSerialGC</argument>
                <argument>${project.basedir}/src/packaging/SortTemplateMethods.java</argument>
                <argument>${project.build.directory}/generated-sources/jte/gg/jte/generated/precompiled</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
