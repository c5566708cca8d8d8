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
  <artifactId>kelp-hadoop</artifactId>
  <name>Kelp: Hadoop file system</name>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <kelp.shaded>dev.kelpfs.hadoop.shaded</kelp.shaded>
  </properties>

  <dependencies>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-core</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-wire</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-client</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-chunks</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-entry</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-fs</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filer-client</artifactId></dependency>
    <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-client-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-client-runtime</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-rpc</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-disk</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filer</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-testkit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The shaded client jar, target/kelp-hadoop-VERSION-client.jar: everything except Hadoop, relocated to avoid conflicts. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <shadedArtifactAttached>true</shadedArtifactAttached>
              <shadedClassifierName>client</shadedClassifierName>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <excludes>
                  <!-- Provided by Hadoop. -->
                  <exclude>org.slf4j:*</exclude>
                  <!-- Only servers need it; gRPC bundles its own. -->
                  <exclude>io.netty:*</exclude>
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
              </filters>
              <relocations>
                <relocation>
                  <pattern>dev.kelpfs</pattern>
                  <shadedPattern>${kelp.shaded}.kelp</shadedPattern>
                  <excludes><exclude>dev.kelpfs.hadoop.**</exclude></excludes>
                </relocation>
                <relocation><pattern>io.grpc</pattern><shadedPattern>${kelp.shaded}.grpc</shadedPattern></relocation>
                <relocation><pattern>io.perfmark</pattern><shadedPattern>${kelp.shaded}.perfmark</shadedPattern></relocation>
                <relocation><pattern>io.prometheus</pattern><shadedPattern>${kelp.shaded}.prometheus</shadedPattern></relocation>
                <relocation><pattern>com.google</pattern><shadedPattern>${kelp.shaded}.google</shadedPattern></relocation>
                <relocation><pattern>com.github.benmanes</pattern><shadedPattern>${kelp.shaded}.benmanes</shadedPattern></relocation>
                <relocation><pattern>tools.jackson</pattern><shadedPattern>${kelp.shaded}.jackson</shadedPattern></relocation>
                <relocation><pattern>org.tomlj</pattern><shadedPattern>${kelp.shaded}.tomlj</shadedPattern></relocation>
                <relocation><pattern>org.antlr</pattern><shadedPattern>${kelp.shaded}.antlr</shadedPattern></relocation>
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
