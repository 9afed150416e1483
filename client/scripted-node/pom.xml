<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.rialto</groupId>
    <artifactId>client-parts</artifactId>
    <version>0.5.0</version>
  </parent>
  <artifactId>scripted-node</artifactId>
  <name>scripted-node</name>
  <description>A node that answers as a test tells it, for tests of clients.</description>

  <dependencies>
    <dependency>
      <groupId>io.rialto</groupId>
      <artifactId>proto</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-netty</artifactId>
    </dependency>
  </dependencies>

</project>
