<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.rialto</groupId>
    <artifactId>client-parts</artifactId>
    <version>0.5.0</version>
  </parent>
  <artifactId>client</artifactId>
  <name>client</name>
  <description>The SDK and the command line in one dependency, with a logger for programs.</description>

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
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <scope>runtime</scope>
    </dependency>
  </dependencies>

</project>
