<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.rialto</groupId>
    <artifactId>machine-parent</artifactId>
    <version>0.5.0</version>
    <relativePath>../../common/machine-parent/pom.xml</relativePath>
  </parent>

  <artifactId>locks</artifactId>
  <name>locks</name>
  <description>Fair locks with leases and fencing tokens: a state machine of API level 2.</description>

  <properties>
    <spotless.check.skip>${unknownJdk}</spotless.check.skip>
  </properties>

  <dependencies>
    <!-- Only for HeldLock, which runs in a client. -->
    <dependency>
      <groupId>io.rialto</groupId>
      <artifactId>sdk</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.rialto</groupId>
      <artifactId>scripted-node</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
