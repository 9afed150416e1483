<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.rialto</groupId>
    <artifactId>machine-parent</artifactId>
    <version>0.5.0</version>
    <relativePath/>
  </parent>

  <artifactId>faulty-bank</artifactId>
  <description>An exercise: a bank with a planted bug.</description>
</project>
