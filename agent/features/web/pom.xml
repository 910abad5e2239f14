<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.discovery</groupId>
    <artifactId>discovery-features</artifactId>
    <version>0.7.0-SNAPSHOT</version>
  </parent>
  <artifactId>discovery-web</artifactId>
  <name>discovery: web page</name>

  <dependencies>
    <dependency>
      <groupId>io.discovery</groupId>
      <artifactId>discovery-external</artifactId>
    </dependency>
    <dependency>
      <groupId>io.discovery</groupId>
      <artifactId>discovery-git</artifactId>
    </dependency>
    <dependency>
      <groupId>io.discovery</groupId>
      <artifactId>discovery-notify</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The files of libraries that the web page loads. WebPageTest checks their digests. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>generate-resources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.outputDirectory}/io/discovery/web/page/vendor</outputDirectory>
              <overWriteReleases>true</overWriteReleases>
              <artifactItems>
                <artifactItem>
                  <groupId>org.webjars.npm</groupId>
                  <artifactId>preact</artifactId>
                  <includes>**/dist/preact.umd.js,**/hooks/dist/hooks.umd.js</includes>
                  <fileMappers>
                    <fileMapper implementation="org.codehaus.plexus.components.io.filemappers.FlattenFileMapper"/>
                  </fileMappers>
                </artifactItem>
                <artifactItem>
                  <groupId>org.mvnpm</groupId>
                  <artifactId>htm</artifactId>
                  <includes>**/dist/htm.module.js</includes>
                  <fileMappers>
                    <fileMapper implementation="org.codehaus.plexus.components.io.filemappers.FlattenFileMapper"/>
                  </fileMappers>
                </artifactItem>
                <artifactItem>
                  <groupId>org.webjars.npm</groupId>
                  <artifactId>uplot</artifactId>
                  <includes>**/uPlot.esm.js,**/uPlot.min.css</includes>
                  <fileMappers>
                    <fileMapper implementation="org.codehaus.plexus.components.io.filemappers.FlattenFileMapper"/>
                  </fileMappers>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
