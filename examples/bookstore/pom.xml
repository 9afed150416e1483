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

  <artifactId>bookstore</artifactId>
  <name>bookstore</name>
  <description>A shop with a replicated catalogue: the template for a machine of one's own.</description>

  <properties>
    <spotless.check.skip>${unknownJdk}</spotless.check.skip>
  </properties>

  <dependencies>
    <!-- For the front end, which runs as a verb of ./rialto. -->
    <dependency>
      <groupId>io.rialto</groupId>
      <artifactId>cli</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
