<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.rialto</groupId>
    <artifactId>rialto</artifactId>
    <version>0.5.0</version>
  </parent>
  <artifactId>chaos-parts</artifactId>
  <packaging>pom</packaging>
  <name>chaos-parts</name>
  <description>What breaks, checks or measures clusters.</description>

  <modules>
    <module>cluster</module>
    <module>checker</module>
    <module>bench</module>
    <module>faults</module>
    <module>demo</module>
  </modules>

</project>
