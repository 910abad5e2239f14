<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.discovery</groupId>
    <artifactId>discovery-agent-parent</artifactId>
    <version>0.7.0-SNAPSHOT</version>
  </parent>
  <artifactId>discovery-features</artifactId>
  <packaging>pom</packaging>
  <name>discovery: features, and what their routes and verbs need</name>

  <modules>
    <module>datacenters</module>
    <module>doctor</module>
    <module>expected</module>
    <module>external</module>
    <module>fleet</module>
    <module>git</module>
    <module>inventory</module>
    <module>jgit</module>
    <module>migration</module>
    <module>notify</module>
    <module>queries</module>
    <module>reservations</module>
    <module>rolling</module>
    <module>snapshots</module>
    <module>templates</module>
    <module>timeline</module>
    <module>watches</module>
    <module>web</module>
  </modules>

  <dependencies>
    <dependency>
      <groupId>io.discovery</groupId>
      <artifactId>discovery-command</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <!-- The messages of a feature's replicated part. -->
    <profile>
      <id>messages</id>
      <activation>
        <file>
          <exists>${basedir}/src/main/protobuf</exists>
        </file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>io.github.ascopes</groupId>
            <artifactId>protobuf-maven-plugin</artifactId>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Test fixtures of other modules. They are not built if tests are skipped. -->
    <profile>
      <id>fixtures</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.discovery</groupId>
          <artifactId>discovery-catalog</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.discovery</groupId>
          <artifactId>discovery-api</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.discovery</groupId>
          <artifactId>discovery-command</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.discovery</groupId>
          <artifactId>discovery-serf</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
