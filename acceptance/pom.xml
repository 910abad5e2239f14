<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.discovery</groupId>
    <artifactId>discovery</artifactId>
    <version>0.7.0-SNAPSHOT</version>
  </parent>
  <artifactId>discovery-acceptance</artifactId>
  <name>discovery: acceptance tests</name>

  <properties>
    <test.jvm.args>"-Dacceptance.distribution=${project.basedir}/../agent/dist/target/discovery" "-Dacceptance.work=${project.build.directory}/acceptance"</test.jvm.args>
  </properties>

  <dependencies>
    <!-- for the build order: the tests need the distribution -->
    <dependency>
      <groupId>io.discovery</groupId>
      <artifactId>discovery-dist</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.discovery</groupId>
      <artifactId>discovery-simulator</artifactId>
    </dependency>
    <dependency>
      <groupId>io.discovery</groupId>
      <artifactId>discovery-os</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>dnsjava</groupId>
      <artifactId>dnsjava</artifactId>
    </dependency>
    <dependency>
      <groupId>org.testcontainers</groupId>
      <artifactId>testcontainers</artifactId>
    </dependency>
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId>
      <artifactId>selenium-chrome-driver</artifactId>
    </dependency>
    <!-- only for its script, which checks a page against WCAG -->
    <dependency>
      <groupId>com.deque.html.axe-core</groupId>
      <artifactId>selenium</artifactId>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.discovery</groupId>
      <artifactId>discovery-fixtures</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.cyclonedx</groupId>
      <artifactId>cyclonedx-core-java</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <skipTests>${test.skip.outside.agent}</skipTests>
          <!-- The others need what only ./test prepares: containers, programs, released versions. -->
          <groups>main-job</groups>
        </configuration>
        <executions>
          <!-- The distribution exists only after the phase "package". -->
          <execution>
            <id>default-test</id>
            <phase>integration-test</phase>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
