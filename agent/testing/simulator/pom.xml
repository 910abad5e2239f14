<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.discovery</groupId>
    <artifactId>discovery-agent-parent</artifactId>
    <version>0.7.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>discovery-simulator</artifactId>
  <name>discovery: deterministic simulator</name>

  <properties>
    <!-- The site's simulation schedules virtual threads itself, and abandons those of killed processes. -->
    <test.jvm.args>${test.jvm.simulations} --add-opens=java.base/java.lang=ALL-UNNAMED -Djdk.trackAllThreads=false</test.jvm.args>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.discovery</groupId>
      <artifactId>discovery-fixtures</artifactId>
    </dependency>
    <dependency>
      <groupId>io.discovery</groupId>
      <artifactId>discovery-rolling</artifactId>
    </dependency>
    <dependency>
      <groupId>io.discovery</groupId>
      <artifactId>discovery-raft</artifactId>
    </dependency>
    <dependency>
      <groupId>io.discovery</groupId>
      <artifactId>discovery-server</artifactId>
    </dependency>
    <dependency>
      <groupId>io.discovery</groupId>
      <artifactId>discovery-catalog</artifactId>
    </dependency>
    <dependency>
      <groupId>io.discovery</groupId>
      <artifactId>discovery-localstate</artifactId>
    </dependency>
    <dependency>
      <groupId>io.discovery</groupId>
      <artifactId>discovery-federation</artifactId>
    </dependency>
    <dependency>
      <groupId>io.discovery</groupId>
      <artifactId>discovery-agent</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

</project>
