<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.rialto</groupId>
    <artifactId>client-parts</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>console</artifactId>
  <name>console</name>
  <description>A page in the browser that shows the cluster, live.</description>

  <properties>
    <commit.package>io/rialto/client/console</commit.package>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.rialto</groupId>
      <artifactId>sdk</artifactId>
    </dependency>
    <dependency>
      <groupId>io.rialto</groupId>
      <artifactId>cli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.rialto</groupId>
      <artifactId>tls</artifactId>
    </dependency>
    <dependency>
      <groupId>io.rialto</groupId>
      <artifactId>metrics</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse.jetty.websocket</groupId>
      <artifactId>jetty-websocket-jetty-server</artifactId>
    </dependency>
    <dependency>
      <groupId>org.mvnpm</groupId>
      <artifactId>lit-html</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>uplot</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.rialto</groupId>
      <artifactId>browser</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.rialto</groupId>
      <artifactId>scripted-node</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>console</finalName>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- What an exit code means is shown beside it. -->
      <resource>
        <directory>${project.basedir}/../../docs/operating</directory>
        <includes>
          <include>exit-codes.md</include>
        </includes>
        <targetPath>io/rialto/client/console/web/runbook</targetPath>
      </resource>
      <!-- The HTTP API serves its own description. -->
      <resource>
        <directory>${project.basedir}/../../docs/reference</directory>
        <includes>
          <include>openapi.yaml</include>
        </includes>
        <targetPath>io/rialto/client/console/api</targetPath>
      </resource>
      <!-- Where the page's libraries stand in their jars follows from their versions. -->
      <resource>
        <directory>src/main/versions</directory>
        <filtering>true</filtering>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>io.github.git-commit-id</groupId>
        <artifactId>git-commit-id-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <mainClass>io.rialto.client.console.ConsoleMain</mainClass>
              <addClasspath>true</addClasspath>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              <classpathPrefix>lib/</classpathPrefix>
              <!-- Locally built modules keep one name, whatever is snapshotted. -->
              <useUniqueVersions>false</useUniqueVersions>
            </manifest>
            <manifestEntries>
              <!-- Newer JDKs want consent to native code. Here, and not as a flag: that would spoil class data sharing. -->
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>

</project>
