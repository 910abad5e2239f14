<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.discovery</groupId>
    <artifactId>discovery</artifactId>
    <version>0.3.0-SNAPSHOT</version>
  </parent>
  <artifactId>discovery-agent-parent</artifactId>
  <packaging>pom</packaging>
  <name>discovery: modules of the agent</name>

  <modules>
    <module>testing/progress</module>
    <module>testing/freeports</module>
    <module>base/invariant</module>
    <module>core/raft</module>
    <module>core/gossip</module>
    <module>core/catalog</module>
    <module>core/acl</module>
    <module>core/localstate</module>
    <module>core/dns</module>
    <module>core/federation</module>
    <module>base/runtime</module>
    <module>base/document</module>
    <module>base/os</module>
    <module>base/telemetry</module>
    <module>base/tls</module>
    <module>rpc</module>
    <module>backend</module>
    <module>server</module>
    <module>client</module>
    <module>serf</module>
    <module>checks</module>
    <module>config</module>
    <module>local</module>
    <module>api</module>
    <module>command</module>
    <module>features/git</module>
    <module>features/jgit</module>
    <module>features/notify</module>
    <module>features/rolling</module>
    <module>features/watches</module>
    <module>features/snapshots</module>
    <module>features/datacenters</module>
    <module>features/migration</module>
    <module>features/doctor</module>
    <module>features/queries</module>
    <module>features/web</module>
    <module>agent</module>
    <module>cli</module>
    <module>testing/history</module>
    <module>testing/simulator</module>
    <module>dist</module>
    <module>testing/architecture</module>
  </modules>
</project>
