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
  <artifactId>kelp-clients</artifactId>
  <name>Kelp: clients</name>
  <description>kelp-client, kelp-filer-client and kelp-nio in one shaded jar, for applications with their own dependencies</description>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <kelp.module>dev.kelpfs.clients</kelp.module>
  </properties>

  <dependencies>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-nio</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-client</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filer-client</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <dependencyReducedPomLocation>${project.build.directory}/published-pom.xml</dependencyReducedPomLocation>
              <!-- Keep only classes reachable from this module's class; the filters below retain those loaded by name and the public API.
                   -->
              <minimizeJar>true</minimizeJar>
              <artifactSet>
                <excludes>
                  <!-- The application configures logging; any version works. -->
                  <exclude>org.slf4j:*</exclude>
                  <!-- Used by servers to parse token claims. -->
                  <exclude>tools.jackson.core:*</exclude>
                  <!-- Annotations for compilers. -->
                  <exclude>org.jspecify:*</exclude>
                  <exclude>org.checkerframework:*</exclude>
                  <exclude>com.google.code.findbugs:*</exclude>
                  <exclude>com.google.errorprone:*</exclude>
                  <exclude>com.google.j2objc:*</exclude>
                  <exclude>org.codehaus.mojo:*</exclude>
                </excludes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>module-info.class</exclude>
                    <!-- Multi-release variants of a few classes, which would not be relocated. -->
                    <exclude>META-INF/versions/**</exclude>
                    <exclude>META-INF/maven/**</exclude>
                    <exclude>META-INF/*.SF</exclude>
                    <exclude>META-INF/*.DSA</exclude>
                    <exclude>META-INF/*.RSA</exclude>
                    <!-- Netty runs without its native libraries, which fail to load once relocated. -->
                    <exclude>META-INF/native/**</exclude>
                    <exclude>META-INF/native-image/**</exclude>
                    <exclude>META-INF/services/reactor.*</exclude>
                    <exclude>**/*.proto</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>dev.kelpfs:kelp-client</artifact>
                  <excludeDefaults>false</excludeDefaults>
                  <includes><include>dev/kelpfs/**</include></includes>
                </filter>
                <filter>
                  <artifact>dev.kelpfs:kelp-filer-client</artifact>
                  <excludeDefaults>false</excludeDefaults>
                  <includes><include>dev/kelpfs/**</include></includes>
                </filter>
                <filter>
                  <artifact>dev.kelpfs:kelp-nio</artifact>
                  <excludeDefaults>false</excludeDefaults>
                  <includes><include>dev/kelpfs/**</include></includes>
                </filter>
                <filter>
                  <artifact>io.grpc:grpc-core</artifact>
                  <excludeDefaults>false</excludeDefaults>
                  <includes><include>io/grpc/internal/**</include></includes>
                </filter>
                <filter>
                  <artifact>io.grpc:grpc-netty-shaded</artifact>
                  <excludeDefaults>false</excludeDefaults>
                  <includes><include>io/grpc/netty/shaded/io/grpc/netty/**</include></includes>
                </filter>
                <filter>
                  <artifact>com.github.ben-manes.caffeine:caffeine</artifact>
                  <excludeDefaults>false</excludeDefaults>
                  <!-- It loads one class per feature set by name. These are the sets the clients use. -->
                  <includes>
                    <include>%regex[com/github/benmanes/caffeine/cache/(SS(MS.*)?|PS(W.*)?|SI|PW)(\.class)?]</include>
                  </includes>
                </filter>
              </filters>
              <relocations>
                <relocation><pattern>io.grpc</pattern><shadedPattern>dev.kelpfs.libraries.grpc</shadedPattern></relocation>
                <relocation><pattern>io.perfmark</pattern><shadedPattern>dev.kelpfs.libraries.perfmark</shadedPattern></relocation>
                <relocation><pattern>com.google</pattern><shadedPattern>dev.kelpfs.libraries.google</shadedPattern></relocation>
                <relocation><pattern>com.github.benmanes</pattern><shadedPattern>dev.kelpfs.libraries.benmanes</shadedPattern></relocation>
                <relocation><pattern>org.tomlj</pattern><shadedPattern>dev.kelpfs.libraries.tomlj</shadedPattern></relocation>
                <relocation><pattern>org.antlr</pattern><shadedPattern>dev.kelpfs.libraries.antlr</shadedPattern></relocation>
                <relocation><pattern>io.prometheus</pattern><shadedPattern>dev.kelpfs.libraries.prometheus</shadedPattern></relocation>
              </relocations>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheLicenseResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer"/>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
