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
  <artifactId>kelp-cli</artifactId>
  <name>Kelp: cli</name>

  <dependencies>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-core</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-flags</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-disk</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-storage</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-http</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-rpc</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-serving</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-client</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-master</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-volume</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java-util</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filer-store</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filer</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-namespace</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filesystem</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-filer-client</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-chunks</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-entry</artifactId></dependency>
    <!-- Kept out of the main jar: loaded only when such a database, queue or storage backend is used. -->
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-store-redis</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-store-cassandra</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-store-sql</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-store-etcd</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-sync-kafka</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-sync-brokers</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-remote-clouds</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-iceberg</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-identity</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-s3</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-mount</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-webdav</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-sftp</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-sync</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-remote</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-admin</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-shell</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-console</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-migrate</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-csi</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <!-- Optional at run time, and left out of the embedded server: without it, HTTPS uses the JDK. -->
    <dependency><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-testkit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- Clients for the tests, which a build without tests must not fetch. -->
      <id>tests</id>
      <activation><property><name>maven.test.skip</name><value>!true</value></property></activation>
      <dependencies>
        <dependency><groupId>dev.kelpfs</groupId><artifactId>kelp-hadoop</artifactId><version>${project.version}</version><scope>test</scope></dependency>
        <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><scope>test</scope></dependency>
        <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-client-api</artifactId><scope>test</scope></dependency>
        <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-client-runtime</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- ./weed package activates this. -->
      <id>sbom</id>
      <build><plugins><plugin><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId></plugin></plugins></build>
    </profile>
    <profile>
      <!-- The integration tests package target/dist, so it needs the SBOM. -->
      <id>integration</id>
      <build><plugins><plugin><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId></plugin></plugins></build>
    </profile>
  </profiles>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <!-- Writes the software bill of materials of the distribution, drivers included. -->
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.1</version>
          <executions>
            <execution>
              <phase>compile</phase>
              <goals><goal>makeBom</goal></goals>
              <configuration>
                <projectType>application</projectType>
                <outputDirectory>${project.build.directory}/dist</outputDirectory>
                <outputFormat>json</outputFormat>
                <outputName>sbom.cdx</outputName>
                <skipAttach>true</skipAttach>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <!-- Rarely needed client libraries go to target/dist/lib/drivers, excluding anything already in the main jar. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>drivers</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>provided</includeScope>
              <stripVersion>true</stripVersion>
              <outputDirectory>${project.build.directory}/dist/lib/drivers</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- target/dist/lib/kelp.jar is all that ./weed needs at run time. It is a single jar because each jar adds startup time: the JVM
           resolves its real path and reads its directory and manifest. The module's own artifact stays thin. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>whole-program</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${kelp.java}</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-XX:+UseSerialGC</argument>
                <argument>-cp</argument>
                <classpath/>
                <argument>${project.basedir}/src/packaging/ProgramJar.java</argument>
                <argument>${project.build.directory}/dist/lib/kelp.jar</argument>
                <argument>${project.build.directory}/${project.build.finalName}.jar</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
