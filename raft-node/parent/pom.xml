<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.rialto</groupId>
    <artifactId>rialto</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>machine-parent</artifactId>
  <packaging>pom</packaging>
  <name>machine-parent</name>
  <description>The parent of a machine's project: makes target/NAME.jar of its contract and its Java.</description>

  <properties>
    <!-- A machine has a version of its own, and its authors format as they like. -->
    <rialto.version>0.1.0-SNAPSHOT</rialto.version>
    <spotless.check.skip>true</spotless.check.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.rialto</groupId>
      <artifactId>machine</artifactId>
      <version>${rialto.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>${project.artifactId}</finalName>
    <plugins>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <configuration>
          <!-- Messages only: the SDK carries them. -->
          <plugins combine.self="override"/>
          <failOnMissingSources>false</failOnMissingSources>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
